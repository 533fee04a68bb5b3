import test, { type ExecutionContext } from 'ava'
import { type Fault, faultArguments, type FaultName, faultNames } from '@hsmlab/operator-api'
import { SEED } from '@hsmlab/ports/seed'
import { succeeds } from '../support/cluster.ts'
import { ADMIN, makeHome, type Owner, startInstance, upOnWarmHost } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { ownAddress } from '../support/network.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'
import { casesOf } from './fault-cases.ts'
import { OPEN_WORK, type OpenWork, startingDatabase } from './open-work.ts'
import { checkClosedInTime, checkStop, leaveBehind, resetRounds } from './rounds.ts'
import { must, openScene } from './scene.ts'

/** Every way to stop closes the services with the same code. So each way gets one fault, and the other faults need no process. */
const STOPS = [
  ['down', 'disk-slow'],
  ['SIGINT', 'pause-service'],
  ['SIGTERM', 'aws'],
] as const
/** A database is expensive to create, so it starts only under one fault of each thing that it waits for. */
const DATABASE_FAULTS: ReadonlyArray<FaultName> = [
  'pause-az',
  'pause-service',
  'latency',
  'clock-freeze',
  'disk-full',
  'disk-slow',
]
/** A checkpoint runs before the reset, and could hide that the reset waits for this work. */
const CLIENT_WORK = Object.values(OPEN_WORK).filter((work) => work !== OPEN_WORK['a queued checkpoint'])
/** A round that takes longer is logged. */
const NOTABLE_MILLIS = 1000

const owner = sharedOwner(test)

const workUnder = (t: ExecutionContext, name: FaultName): ReadonlyArray<OpenWork> => [
  ...Object.values(OPEN_WORK),
  ...(DATABASE_FAULTS.includes(name) && requireTool(t, 'postgres') !== undefined ? [startingDatabase] : []),
]

const note = (t: ExecutionContext, fault: Fault, millis: number): void => {
  if (millis > NOTABLE_MILLIS) t.log(`${faultArguments(fault)}: ${Math.round(millis)} ms`)
}

const startPermanent = async (t: Owner) => {
  const listen = ownAddress()
  const args = ['--allow-reset', '--listen', listen]
  const instance = await startInstance(t, { permanent: true, args })
  return { instance, scene: await openScene(t, instance, listen) }
}

const startRounds = async (permanent: boolean) => {
  const listen = ownAddress()
  const scene = permanent
    ? (await startPermanent(owner)).scene
    : await openScene(owner, await startInstance(owner, { args: ['--listen', listen] }), listen)
  return { hsm: scene.hsm, check: await resetRounds(scene) }
}
let temporary: ReturnType<typeof startRounds> | undefined
let permanent: ReturnType<typeof startRounds> | undefined

test.serial('an instance stops after mTLS has cut off the key store of KMS', async (t) => {
  const openssl = requireTool(t, 'openssl')
  if (openssl === undefined) return
  const { instance, scene } = await startPermanent(t)
  const { file, folder, cloudhsmCli } = instance
  for (const command of [
    'req -x509 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=clients -out ca.crt',
    'req -newkey rsa:2048 -nodes -keyout client.key -subj /CN=client -out client.csr',
    'x509 -req -in client.csr -CA ca.crt -CAkey ca.key -out client.crt',
  ]) {
    t.like(await run(openssl, command.split(' '), { cwd: folder }), { status: 0 })
  }
  t.like(await cloudhsmCli(ADMIN, 'cluster', 'mtls', 'register-trust-anchor', '--path', file('ca.crt')), { status: 0 })
  const certificate = [
    '--client-cert-hsm-tls-file',
    file('client.crt'),
    '--client-key-hsm-tls-file',
    file('client.key'),
  ]
  await instance.configure('configure-cli', ...certificate)
  const enforced = await cloudhsmCli(ADMIN, 'cluster', 'mtls', 'set-enforcement', '--level', 'cluster')
  t.is(enforced.status, 0, enforced.text)
  await t.throwsAsync(scene.kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('cut off') }))
  t.teardown(await leaveBehind(scene, [], [OPEN_WORK['AWS calls']]))
  t.log(await checkStop(t, instance, 'down'))
})

test.serial('an instance over NATS stops while its services are paused and slow, with all open work', async (t) => {
  const listen = ownAddress()
  const instance = await startOverNats(t, '--listen', listen)
  if (instance === undefined) return
  const scene = await openScene(t, instance, listen)
  const faults = (['disk-slow', 'aws', 'call'] as const).flatMap((name) => casesOf(name, scene.hsm))
  t.teardown(await leaveBehind(scene, faults, Object.values(OPEN_WORK)))
  for (const fault of [...casesOf('pause-az', scene.hsm), casesOf('pause-service', scene.hsm)[0]]) {
    await must(scene.control.call('chaosInject', { fault }))
  }
  t.log(await checkStop(t, instance, 'SIGTERM'))
})

for (const [how, name] of STOPS) {
  test.serial(`the process exits on ${how} under ${name}, with all open work`, async (t) => {
    const { instance, scene } = await startPermanent(t)
    t.teardown(await leaveBehind(scene, casesOf(name, scene.hsm), workUnder(t, name)))
    t.log(await checkStop(t, instance, how))
  })
}

/**
 * All three checks of all faults would take too long, so the seed chooses one for each fault. Three consecutive seeds cover every
 * combination. always-ends.int.test.ts resets under every fault in each run.
 */
const faultsOfCheck = (check: 0 | 1 | 2): ReadonlyArray<FaultName> =>
  faultNames.filter((_, at) => (at + SEED) % 3 === check)

for (const name of faultsOfCheck(0)) {
  test.serial(`a temporary instance is reset under ${name}, with all open work`, async (t) => {
    const { hsm, check } = await (temporary ??= startRounds(false))
    const [worst] = casesOf(name, hsm)
    note(t, worst, await check(t, [worst], workUnder(t, name)))
  })
}

for (const name of faultsOfCheck(1)) {
  test.serial(
    `a permanent instance is reset under each case of ${name}, with open connections and calls`,
    async (t) => {
      const { hsm, check } = await (permanent ??= startRounds(true))
      for (const fault of casesOf(name, hsm)) note(t, fault, await check(t, [fault], CLIENT_WORK))
    },
  )
}

for (const name of faultsOfCheck(2)) {
  test.serial(`an instance stops under ${name}, with all open work, and starts again`, async (t) => {
    const [home, listen] = [await makeHome(t), ownAddress()]
    const start = () => upOnWarmHost(t, home, '--allow-reset', '--listen', listen)
    const instance = await start()
    const scene = await openScene(t, instance, listen)
    t.teardown(await leaveBehind(scene, casesOf(name, scene.hsm), workUnder(t, name)))
    await instance.stop()
    await checkClosedInTime(t, home)
    await succeeds(t, await start(), 'status')
  })
}
