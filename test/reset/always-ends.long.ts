import test, { type ExecutionContext } from 'ava'
import { type Fault, faultArguments, faultNames } from '@hsmlab/protocol/local'
import { succeeds } from '../support/cluster.ts'
import { ADMIN, type Owner, startInstance, up } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { ownAddress } from '../support/network.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'
import { casesOf } from './fault-cases.ts'
import { OPEN_WORK, type OpenWork, startingDatabase } from './open-work.ts'
import { checkStop, leaveBehind, resetRounds } from './rounds.ts'
import { must, openScene } from './scene.ts'

const STOPS = ['down', 'SIGTERM', 'SIGINT'] as const
/** A round that takes longer is logged. */
const NOTABLE_MILLIS = 1000

const owner = sharedOwner(test)

const workOf = (t: ExecutionContext): ReadonlyArray<readonly [string, OpenWork]> => [
  ...Object.entries(OPEN_WORK),
  ...(requireTool(t, 'postgres') === undefined ? [] : [['a starting database', startingDatabase] as const]),
]

const note = (t: ExecutionContext, fault: Fault, what: string, millis: number): void => {
  if (millis > NOTABLE_MILLIS) t.log(`${faultArguments(fault)}, ${what}: ${Math.round(millis)} ms`)
}

const startPermanent = async (t: Owner) => {
  const listen = ownAddress()
  const args = ['--allow-reset', '--listen', listen]
  const instance = await startInstance(t, { permanent: true, args })
  return { instance, args, scene: await openScene(t, instance, listen) }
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

for (const name of faultNames) {
  test.serial(`a temporary instance is reset under ${name}, with each kind of open work`, async (t) => {
    const { hsm, check } = await (temporary ??= startRounds(false))
    for (const fault of casesOf(name, hsm)) {
      for (const [what, work] of workOf(t)) note(t, fault, what, await check(t, [fault], [work]))
    }
  })

  test.serial(`a permanent instance is reset under ${name}, with all open work`, async (t) => {
    const { hsm, check } = await (permanent ??= startRounds(true))
    const all = workOf(t).map(([, work]) => work)
    for (const fault of casesOf(name, hsm)) note(t, fault, 'all work', await check(t, [fault], all))
  })

  test.serial(`an instance stops under ${name}, with all open work, and starts again`, async (t) => {
    const all = workOf(t).map(([, work]) => work)
    for (let at = 0, count = 1; at < count; at += 1) {
      const { instance, args, scene } = await startPermanent(t)
      const cases = casesOf(name, scene.hsm)
      count = cases.length
      const [fault = cases[0], how = 'down'] = [cases[at], STOPS[(faultNames.indexOf(name) + at) % STOPS.length]]
      t.teardown(await leaveBehind(scene, [fault], all))
      note(t, fault, how, await checkStop(t, instance, how))
      const restarted = await up(t, instance, ...args)
      await succeeds(t, instance, 'status')
      await restarted.kill()
    }
  })
}
