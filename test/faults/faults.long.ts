import test, { type ExecutionContext } from 'ava'
import type { ActiveFault, HsmStatus } from '@hsmlab/protocol/local'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { servicesOf } from '../support/processes.ts'
import { type Home, type Product, startProduct } from '../support/product.ts'
import { shareProduct } from '../support/shared-product.ts'
import { pkcs11ToolSigner, type Signer, wireSigners } from '../support/signers.ts'

const wrongNow = async ({ asked }: Home): Promise<ReadonlyArray<ActiveFault>> =>
  (await asked<Readonly<{ active: ReadonlyArray<ActiveFault> }>>('chaos', 'list')).active

/** Starts two kinds of signers: a new `pkcs11-tool` process for each signature, and clients with long-lived sessions. */
const startSigners = async (t: ExecutionContext, product: Product): Promise<ReadonlyArray<Signer>> => {
  const programs = systemPrograms(t, product)
  const tool = programs === undefined ? [] : [await pkcs11ToolSigner(product, programs)]
  const signers = [...(await wireSigners(t, product, 2)), ...tool]
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  await moreSignatures(signers, 2)
  return signers
}

/** Injects the fault in `args`, signs and creates a key, heals, and waits until the HSMs converge. No client may see a failure. */
const survivesFault = async (
  t: ExecutionContext,
  product: Product,
  signers: ReadonlyArray<Signer>,
  ...args: ReadonlyArray<string>
): Promise<void> => {
  const name = args.join(' ')
  await succeeds(t, product, 'chaos', ...args)
  await moreSignatures(signers, 2)
  await makeKey(t, product, name)
  noneFailed(t, signers, name)
  await succeeds(t, product, 'chaos', 'heal', args[0] ?? '')
  await agreement(product, 3)
  noneFailed(t, signers, `after ${name}`)
}

const replayGivesTheLiveState = async (t: ExecutionContext, { asked }: Home): Promise<void> => {
  t.true((await asked<Readonly<{ same: boolean }>>('replay', '--verify')).same)
}

test.serial(
  'no client fails during zone, HSM, disk and clock faults, and the HSMs converge after healing',
  async (t) => {
    const product = await startProduct(t)
    const signers = await startSigners(t, product)
    const [first, second, third] = (await hsmsOf(product)).map(({ hsmId }) => hsmId)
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
      await survivesFault(t, product, signers, ...args)
    }
    t.deepEqual(await wrongNow(product), [])
    await replayGivesTheLiveState(t, product)
  },
)

test.serial('an HSM stops responding while its random generator repeats values', async (t) => {
  const product = await startProduct(t)
  const signers = await startSigners(t, product)
  const hsmId = (await hsmsOf(product))[1]?.hsmId ?? ''
  const answers = async (): Promise<boolean> =>
    (await hsmsOf(product)).some((hsm) => hsm.hsmId === hsmId && hsm.position !== undefined)
  t.true(await answers())
  await succeeds(t, product, 'chaos', 'repeating-random', hsmId)
  await until(answers, (is) => !is)
  await moreSignatures(signers, 2)
  await succeeds(t, product, 'chaos', 'heal')
  await until(answers, (is) => is)
  await agreement(product, 3)
  noneFailed(t, signers, 'repeating-random')
})

/** Waits until a new HSM has replaced `lost`, with the same address, and has the same keys as the others. */
const replaced = async (t: ExecutionContext, product: Home, lost: HsmStatus | undefined): Promise<void> => {
  const hsms = await until(
    () => hsmsOf(product),
    (listed) => listed.length === 3 && !listed.some(({ hsmId }) => hsmId === lost?.hsmId),
  )
  const another = hsms.find(({ availabilityZone }) => availabilityZone === lost?.availabilityZone)
  t.is(another?.eniIp, lost?.eniIp)
  await agreement(product, 3)
}

test.serial('a tampered or corrupted HSM is replaced, and never returns a wrong result', async (t) => {
  const product = await startProduct(t)
  const signers = await startSigners(t, product)
  await makeKey(t, product, 'before')
  const damaged: string[] = []
  for (const [zone, fault] of ['tamper', 'flip-bit', 'torn-write', 'roll-back', 'lose-storage'].entries()) {
    const lost = (await hsmsOf(product))[zone % 3]
    await succeeds(t, product, 'chaos', fault, lost?.hsmId ?? '')
    await replaced(t, product, lost)
    noneFailed(t, signers, fault)
    if (fault !== 'tamper') damaged.push(lost?.hsmId ?? '')
  }
  await moreSignatures(signers, 1)
  await makeKey(t, product, 'after')
  await agreement(product, 3)
  t.deepEqual(await wrongNow(product), [], 'what cannot be healed is not listed')
  // The replay reports exactly the damaged logs. The current cluster is healthy.
  const { status, text } = await product.hsmlab('replay', '--verify')
  t.is(status, 0, text)
  t.deepEqual(
    [...text.matchAll(/^(\S+) +replaced by hsm-\w+ at \S+Z, its log cannot be replayed: The log of \1 /gm)]
      .map(([, log]) => String(log))
      .toSorted(),
    damaged.toSorted(),
    text,
  )
  t.is(text.match(/^hsm-.*byte for byte the live state$/gm)?.length, 3)
  const replayReport = await product.asked<Readonly<{ broken: ReadonlyArray<Readonly<{ log: string }>> }>>('replay')
  t.deepEqual(replayReport.broken.map(({ log }) => log).toSorted(), damaged.toSorted())
})

const sharedProduct = shareProduct(test)

/** The instance of the next three tests, and its first HSM. The first test injects the faults that the others use. */
const shared = async (): Promise<Readonly<{ product: Product; hsmId: string }>> => {
  const product = await sharedProduct()
  return { product, hsmId: (await hsmsOf(product))[0]?.hsmId ?? '' }
}

test.serial('an active fault is listed once, until it expires', async (t) => {
  const { product, hsmId } = await shared()
  await succeeds(t, product, 'chaos', 'kill-hsm', hsmId)
  await succeeds(t, product, 'chaos', 'kill-hsm', hsmId)
  await succeeds(t, product, 'chaos', 'clock-freeze', 'us-east-1b', '--for', '300ms')
  await succeeds(t, product, 'chaos', 'cut', 'us-east-1c,proxy', '--from', 'audit')
  await until(
    () => wrongNow(product),
    (active) => active.map(({ fault }) => fault.fault).join() === 'kill-hsm,cut',
  )
  t.is((await product.status()).faults.length, 2)
})

test.serial('an invalid fault is rejected with its cause', async (t) => {
  const { product, hsmId } = await shared()
  for (const [args, message] of [
    [['kill-az', 'us-east-1f'], /There is no zone us-east-1f; there are us-east-1a, us-east-1b, us-east-1c\./],
    [['pause-hsm', 'hsm-zzzzzzzzzzz'], /There is no hsm-zzzzzzzzzzz/],
    [['latency', 'us-east-1a,us-east-1z', '--millis', '5'], /There is no zone us-east-1z/],
    [['disk-full', 'nats'], /place of disk-full must be a zone, an HSM, controller, proxy, audit or region\./],
    [['flip-bit', hsmId], /is switched off\. Switch it on first/],
    [['restart-hsm', hsmId], /is switched off\. Switch it on first/],
    [['kill-service', 'nats-us-east-1a'], /hsmlab did not start nats-us-east-1a/],
    [['heal', 'us-east-1b'], /No fault affects us-east-1b/],
    [['heal', 'f99'], /No fault affects f99/],
  ] as const) {
    const { status, text } = await product.hsmlab('chaos', ...args)
    t.is(status, 1, args.join(' '))
    t.regex(text, message)
  }
})

test.serial('faults are healed by target or all at once', async (t) => {
  const { product, hsmId } = await shared()
  await succeeds(t, product, 'chaos', 'heal', 'proxy')
  t.is((await product.hsmlab('chaos', 'heal', '--all')).text.trim(), `Back: ${hsmId}.`)
  t.deepEqual(await wrongNow(product), [])
  await agreement(product, 3)
})

test.serial(
  'over NATS, nothing acknowledged is lost when links are cut or slow and processes pause or crash',
  async (t) => {
    const product = await startOverNats(t)
    if (product === undefined) return
    const signers = await startSigners(t, product)
    await survivesFault(t, product, signers, 'cut', 'us-east-1a', '--one-way')
    await survivesFault(t, product, signers, 'latency', 'us-east-1b', '--millis', '30')
    await survivesFault(t, product, signers, 'pause-az', 'us-east-1c')
    await survivesFault(t, product, signers, 'kill-service', 'controller')
    await survivesFault(t, product, signers, 'pause-service', 'audit')
    await succeeds(t, product, 'chaos', 'lose-feed')
    await makeKey(t, product, 'after the feed was lost')
    await agreement(product, 3)
    noneFailed(t, signers, 'the feed was lost')
    await Promise.all(signers.map((signer) => signer.stop()))

    // A network cut stays in effect when the affected process restarts.
    await succeeds(t, product, 'chaos', 'cut', 'us-east-1a')
    const before = (await servicesOf(product.ready.pid)).get('hsm-node us-east-1a')
    await succeeds(t, product, 'chaos', 'restart-az', 'us-east-1a')
    t.not((await servicesOf(product.ready.pid)).get('hsm-node us-east-1a'), before)
    await makeKey(t, product, 'without us-east-1a')
    t.is(new Set((await hsmsOf(product)).map(({ digest }) => digest)).size, 2)
    await succeeds(t, product, 'chaos', 'restart-service', 'proxy')
    await succeeds(t, product, 'chaos', 'heal')
    await agreement(product, 3)
    await replayGivesTheLiveState(t, product)
    const audited = await until(
      () => product.hsmlab('audit', 'verify'),
      ({ status }) => status === 0,
    )
    t.is(audited.status, 0, audited.text)
  },
)
