import test, { type ExecutionContext } from 'ava'
import type { ActiveFault, HsmStatus } from '@hsmlab/operator-api'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { servicesOf } from '../support/processes.ts'
import { type Home, type Instance, startInstance } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { pkcs11ToolSigner, type Signer, wireSigners } from '../support/signers.ts'

const wrongNow = async ({ asked }: Home): Promise<ReadonlyArray<ActiveFault>> =>
  (await asked<Readonly<{ active: ReadonlyArray<ActiveFault> }>>('chaos', 'list')).active

/** Starts two kinds of signers: a new `pkcs11-tool` process for each signature, and clients with long-lived sessions. */
const startSigners = async (t: ExecutionContext, instance: Instance): Promise<ReadonlyArray<Signer>> => {
  const programs = systemPrograms(t, instance)
  const tool = programs === undefined ? [] : [await pkcs11ToolSigner(instance, programs)]
  const signers = [...(await wireSigners(t, instance, 2)), ...tool]
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  await moreSignatures(signers, 2)
  return signers
}

/** Injects the fault in `args`, signs and creates a key, heals, and waits until the HSMs converge. A repeated call must succeed. */
const survivesFault = async (
  t: ExecutionContext,
  instance: Instance,
  signers: ReadonlyArray<Signer>,
  ...args: ReadonlyArray<string>
): Promise<void> => {
  const name = args.join(' ')
  await succeeds(t, instance, 'chaos', ...args)
  await moreSignatures(signers, 2)
  await makeKey(t, instance, name)
  noneFailed(t, signers, name)
  await succeeds(t, instance, 'chaos', 'heal', args[0] ?? '')
  await agreement(instance, 3)
  noneFailed(t, signers, `after ${name}`)
}

const replayGivesTheLiveState = async (t: ExecutionContext, { asked }: Home): Promise<void> => {
  t.true((await asked<Readonly<{ same: boolean }>>('replay', '--verify')).same)
}

test.serial(
  'no repeated call fails during zone, HSM, disk and clock faults, and the HSMs converge after healing',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const signers = await startSigners(t, instance)
    const [first, second, third] = (await hsmsOf(instance)).map(({ hsmId }) => hsmId)
    for (const args of [
      ['cut', 'us-east-1a', '--one-way'],
      ['cut', 'us-east-1a', '--from', 'us-east-1b'],
      ['latency', 'proxy', '--from', 'us-east-1b', '--millis', '40', '--jitter', '20'],
      ['loss', 'us-east-1c', '--percent', '5'],
      ['duplicate', 'proxy', '--percent', '50'],
      ['reorder', 'us-east-1b', '--percent', '30'],
      ['bandwidth', 'us-east-1c', '--kbit', '2000'],
      ['flap', 'us-east-1c'],
      ['alter', 'us-east-1a', '--percent', '2'],
      ['pause-hsm', String(third)],
      ['disk-full', String(first)],
      ['disk-error', String(second)],
      ['disk-slow', String(second), '--millis', '30'],
      ['slow-hsm', String(third), '--millis', '20'],
      ['clock-skew', 'us-east-1b', '--millis', '3600000'],
      ['feed-down'],
      ['wrong-certificate', String(first)],
      ['self-test-failure', String(second)],
    ]) {
      await survivesFault(t, instance, signers, ...args)
    }
    t.deepEqual(await wrongNow(instance), [])
    await replayGivesTheLiveState(t, instance)
  },
)

test.serial('an HSM stops responding while its random generator repeats values', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const signers = await startSigners(t, instance)
  const hsmId = (await hsmsOf(instance))[1]?.hsmId ?? ''
  const answers = async (): Promise<boolean> =>
    (await hsmsOf(instance)).some((hsm) => hsm.hsmId === hsmId && hsm.position !== undefined)
  t.true(await answers())
  await succeeds(t, instance, 'chaos', 'repeating-random', hsmId)
  await until(answers, (is) => !is)
  await moreSignatures(signers, 2)
  await succeeds(t, instance, 'chaos', 'heal')
  await until(answers, (is) => is)
  await agreement(instance, 3)
  noneFailed(t, signers, 'repeating-random')
})

/** Waits until a new HSM has replaced `lost`, at a new address, and has the same keys as the others. */
const replaced = async (t: ExecutionContext, instance: Home, lost: HsmStatus | undefined): Promise<void> => {
  const hsms = await until(
    () => hsmsOf(instance),
    (listed) => listed.length === 3 && !listed.some(({ hsmId }) => hsmId === lost?.hsmId),
  )
  const another = hsms.find(({ availabilityZone }) => availabilityZone === lost?.availabilityZone)
  t.not(another?.eniIp ?? lost?.eniIp, lost?.eniIp)
  await agreement(instance, 3)
}

test.serial('a tampered or corrupted HSM is replaced, and never returns a wrong result', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const signers = await startSigners(t, instance)
  await makeKey(t, instance, 'before')
  const damaged: string[] = []
  for (const [zone, fault] of ['tamper', 'flip-bit', 'torn-write', 'roll-back', 'lose-storage'].entries()) {
    const lost = (await hsmsOf(instance))[zone % 3]
    await succeeds(t, instance, 'chaos', fault, lost?.hsmId ?? '', '--yes')
    await replaced(t, instance, lost)
    noneFailed(t, signers, fault)
    if (fault !== 'tamper') damaged.push(lost?.hsmId ?? '')
  }
  await moreSignatures(signers, 1)
  await makeKey(t, instance, 'after')
  await agreement(instance, 3)
  t.deepEqual(await wrongNow(instance), [], 'what cannot be healed is not listed')
  // The replay reports exactly the damaged logs. The current cluster is healthy.
  const { status, text } = await instance.hsmlab('replay', '--verify')
  t.is(status, 0, text)
  t.deepEqual(
    [...text.matchAll(/^(\S+) +replaced by hsm-\w+ at \S+Z, its log cannot be replayed: The log of \1 /gm)]
      .map(([, log]) => String(log))
      .toSorted(),
    damaged.toSorted(),
    text,
  )
  t.is(text.match(/^hsm-.*byte for byte the live state$/gm)?.length, 3)
  const replayReport = await instance.asked<Readonly<{ broken: ReadonlyArray<Readonly<{ log: string }>> }>>('replay')
  t.deepEqual(replayReport.broken.map(({ log }) => log).toSorted(), damaged.toSorted())
})

const sharedInstance = shareInstance(test, { permanent: true })

/** The instance of the next three tests, and its first HSM. The first test injects the faults that the others use. */
const shared = async (): Promise<Readonly<{ instance: Instance; hsmId: string }>> => {
  const instance = await sharedInstance()
  return { instance, hsmId: (await hsmsOf(instance))[0]?.hsmId ?? '' }
}

test.serial('an active fault is listed once, until it expires', async (t) => {
  const { instance, hsmId } = await shared()
  await succeeds(t, instance, 'chaos', 'kill-hsm', hsmId)
  await succeeds(t, instance, 'chaos', 'kill-hsm', hsmId)
  await succeeds(t, instance, 'chaos', 'clock-freeze', 'us-east-1b', '--for', '300ms')
  await succeeds(t, instance, 'chaos', 'cut', 'us-east-1c,proxy', '--from', 'audit')
  await until(
    () => wrongNow(instance),
    (active) => active.map(({ fault }) => fault.fault).join() === 'kill-hsm,cut',
  )
  t.is((await instance.status()).faults.length, 2)
})

test.serial('an invalid fault is rejected with its cause', async (t) => {
  const { instance, hsmId } = await shared()
  for (const [args, message] of [
    [['kill-az', 'us-east-1f'], /There is no zone us-east-1f; there are us-east-1a, us-east-1b, us-east-1c\./],
    [['pause-hsm', 'hsm-zzzzzzzzzzz'], /There is no hsm-zzzzzzzzzzz/],
    [['latency', 'us-east-1a,us-east-1z', '--millis', '5'], /There is no zone us-east-1z/],
    [
      ['disk-full', 'nats'],
      /The parameter "place" of the fault disk-full must be a zone, an HSM, controller, client-proxy, audit-sink or region\./,
    ],
    [['flip-bit', hsmId], /is switched off\. Switch it on first/],
    [['restart-hsm', hsmId], /is switched off\. Switch it on first/],
    [['kill-service', 'nats-us-east-1a'], /runs in one process, without NATS/],
    [['heal', 'us-east-1b'], /No fault affects us-east-1b/],
    [['heal', 'f99'], /No fault affects f99/],
  ] as const) {
    const { status, text } = await instance.hsmlab('chaos', ...args)
    t.is(status, 1, args.join(' '))
    t.regex(text, message)
  }
})

test.serial('faults are healed by target or all at once', async (t) => {
  const { instance, hsmId } = await shared()
  await succeeds(t, instance, 'chaos', 'heal', 'proxy')
  t.is((await instance.hsmlab('chaos', 'heal', '--all')).text.trim(), `Back: ${hsmId}.`)
  t.deepEqual(await wrongNow(instance), [])
  await agreement(instance, 3)
})

test.serial(
  'over NATS, nothing acknowledged is lost when links are cut or slow and processes pause or crash',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    const signers = await startSigners(t, instance)
    await survivesFault(t, instance, signers, 'cut', 'us-east-1a', '--one-way')
    await survivesFault(t, instance, signers, 'latency', 'us-east-1b', '--millis', '30')
    await survivesFault(t, instance, signers, 'pause-az', 'us-east-1c')
    await survivesFault(t, instance, signers, 'kill-service', 'controller')
    await survivesFault(t, instance, signers, 'pause-service', 'audit')
    await succeeds(t, instance, 'chaos', 'lose-feed')
    await makeKey(t, instance, 'after the feed was lost')
    await agreement(instance, 3)
    noneFailed(t, signers, 'the feed was lost')
    await Promise.all(signers.map((signer) => signer.stop()))

    // A network cut stays in effect when the affected process restarts.
    await succeeds(t, instance, 'chaos', 'cut', 'us-east-1a')
    const before = (await servicesOf(instance.ready.pid)).get('hsm-node us-east-1a')
    await succeeds(t, instance, 'chaos', 'restart-az', 'us-east-1a')
    t.not((await servicesOf(instance.ready.pid)).get('hsm-node us-east-1a'), before)
    await makeKey(t, instance, 'without us-east-1a')
    t.is(new Set((await hsmsOf(instance)).map(({ digest }) => digest)).size, 2)
    await succeeds(t, instance, 'chaos', 'restart-service', 'proxy')
    await succeeds(t, instance, 'chaos', 'heal')
    await agreement(instance, 3)
    await replayGivesTheLiveState(t, instance)
    const audited = await until(
      () => instance.hsmlab('audit', 'verify'),
      ({ status }) => status === 0,
    )
    t.is(audited.status, 0, audited.text)
  },
)
