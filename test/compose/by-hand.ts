import type { ExecutionContext } from 'ava'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { type Composition, container } from '../support/compose/composition.ts'
import { until } from '../support/until.ts'
import type { Arguments } from '../support/product.ts'
import type { Signer } from '../support/signers.ts'

type Listed = Readonly<{ active: ReadonlyArray<Readonly<{ text: string }>> }>

const listed = async (product: Composition): Promise<ReadonlyArray<string>> =>
  (await product.asked<Listed>('chaos', 'list')).active.map(({ text }) => text)

const refused = async (t: ExecutionContext, { hsmlab }: Composition, args: Arguments, why: RegExp): Promise<void> => {
  const ran = await hsmlab('chaos', ...args)
  t.is(ran.status, 1, ran.text)
  t.regex(ran.text, why)
}

/** Simultaneous faults that make one zone unusable. The other two zones are enough to serve. */
const againstAZone = (hsmId: string): ReadonlyArray<Arguments> => [
  ['latency', 'us-east-1c', '--millis', '40', '--jitter', '10'],
  ['cut', 'us-east-1c', '--from', 'us-east-1a', '--one-way'],
  ['clock-skew', 'us-east-1c', '--millis', '-5000'],
  ['disk-full', hsmId],
  ['slow-hsm', hsmId, '--millis', '50'],
  ['pause-hsm', hsmId],
  ['feed-down'],
]

const whatCannotBeDone = async (t: ExecutionContext, product: Composition): Promise<void> => {
  await refused(t, product, ['kill-service', 'proxy'], /proxy cannot be stopped alone: use docker compose/)
  await refused(t, product, ['kill-service', 'nats-us-east-1a'], /nats-us-east-1a: stop and start it yourself/)
  await refused(t, product, ['kill-az', 'us-west-2a'], /There is no zone us-west-2a/)
}

type Stream = Readonly<{ created: string; state: Readonly<{ messages: number; num_subjects?: number }> }>
type Jetstream = Readonly<{ account_details: ReadonlyArray<Readonly<{ stream_detail?: ReadonlyArray<Stream> }>> }>

/** Reads the feed's stream from the monitoring page of a NATS server. */
const feedOf = async ({ docker }: Composition): Promise<Stream | undefined> => {
  const page = 'http://127.0.0.1:8222/jsz?accounts=1&streams=1'
  const ran = await docker('exec', container('nats-us-east-1a'), 'wget', '-q', '-O', '-', page)
  const { account_details } = JSON.parse(ran.stdout.toString()) as Jetstream
  return account_details.flatMap(({ stream_detail = [] }) => stream_detail)[0]
}

/** Deletes all data of NATS, and checks that the logs of all HSMs are published again. */
const losesTheFeed = async (t: ExecutionContext, product: Composition): Promise<void> => {
  const before = await feedOf(product)
  await succeeds(t, product, 'chaos', 'lose-feed')
  const after = await until(
    () => feedOf(product),
    (feed) => feed?.state.num_subjects === before?.state.num_subjects,
  )
  t.true((before?.state.num_subjects ?? 0) >= 3)
  t.not(after?.created, before?.created)
}

/** Injects faults with `hsmlab chaos`, which reaches each service through its socket. No signer may fail. */
export const chaosByHand = async (
  t: ExecutionContext,
  product: Composition,
  signers: ReadonlyArray<Signer>,
): Promise<void> => {
  const zoneC = (await hsmsOf(product)).find(({ availabilityZone }) => availabilityZone === 'us-east-1c')
  const faults = againstAZone(zoneC?.hsmId ?? '')
  for (const args of faults) await succeeds(t, product, 'chaos', ...args)
  t.deepEqual(
    (await listed(product)).map((text) => text.split(' ')[0]),
    faults.map(([name]) => name),
  )
  await moreSignatures(signers, 3)
  await makeKey(t, product, 'us-east-1c is of no use')
  t.is(new Set((await hsmsOf(product)).map(({ digest }) => digest)).size, 2, 'it has not got the key')
  await whatCannotBeDone(t, product)
  await succeeds(t, product, 'chaos', 'heal')
  t.deepEqual(await listed(product), [])
  await agreement(product, 3)
  for (const args of [
    ['pause-az', 'us-east-1a'],
    ['kill-az', 'us-east-1a'],
    ['cut', 'us-east-1a'],
  ]) {
    await succeeds(t, product, 'chaos', ...args)
    await moreSignatures(signers, 3)
    await succeeds(t, product, 'chaos', 'heal', 'us-east-1a')
    await agreement(product, 3)
  }
  await losesTheFeed(t, product)
  noneFailed(t, signers, 'chaos by hand')
}

/** Runs built-in scenarios against the running containers. A tampered HSM is replaced at the same address. */
export const scenarios = async (t: ExecutionContext, product: Composition): Promise<void> => {
  const before = await hsmsOf(product)
  const ran = await product.hsmlab('chaos', 'run', 'az-outage', 'tamper', '--report', product.file('reports'))
  t.is(ran.status, 0, ran.text)
  t.regex(ran.text, /2 scenarios: 2 passed/)
  const after = await hsmsOf(product)
  const addresses = (hsms: typeof before) => hsms.map(({ eniIp }) => eniIp).toSorted()
  t.deepEqual(addresses(after), addresses(before))
  const known = new Set(before.map(({ hsmId }) => hsmId))
  t.is(after.filter(({ hsmId }) => !known.has(hsmId)).length, 1)
}
