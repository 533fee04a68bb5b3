import type { ExecutionContext } from 'ava'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { type Composition, container } from '../support/compose/composition.ts'
import { until } from '../support/until.ts'
import type { Arguments } from '../support/instance.ts'
import type { Signer } from '../support/signers.ts'

type FaultList = Readonly<{ active: ReadonlyArray<Readonly<{ text: string }>> }>

const listed = async (instance: Composition): Promise<ReadonlyArray<string>> =>
  (await instance.asked<FaultList>('chaos', 'list')).active.map(({ text }) => text)

const refused = async (t: ExecutionContext, { hsmlab }: Composition, args: Arguments, why: RegExp): Promise<void> => {
  const result = await hsmlab('chaos', ...args)
  t.is(result.status, 1, result.text)
  t.regex(result.text, why)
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

const whatCannotBeDone = async (t: ExecutionContext, instance: Composition): Promise<void> => {
  await refused(t, instance, ['kill-service', 'proxy'], /proxy cannot be stopped alone: use docker compose/)
  await refused(t, instance, ['kill-service', 'nats-us-east-1a'], /nats-us-east-1a: stop and start it yourself/)
  await refused(t, instance, ['kill-az', 'us-west-2a'], /There is no zone us-west-2a/)
}

type Stream = Readonly<{ created: string; state: Readonly<{ messages: number; num_subjects?: number }> }>
type Jetstream = Readonly<{ account_details: ReadonlyArray<Readonly<{ stream_detail?: ReadonlyArray<Stream> }>> }>

/** Reads the feed's stream from the monitoring page of a NATS server. */
const feedOf = async ({ docker }: Composition): Promise<Stream | undefined> => {
  const page = 'http://127.0.0.1:8222/jsz?accounts=1&streams=1'
  const result = await docker('exec', container('nats-us-east-1a'), 'wget', '-Y', 'off', '-q', '-O', '-', page)
  const { account_details } = JSON.parse(result.stdout.toString()) as Jetstream
  return account_details.flatMap(({ stream_detail = [] }) => stream_detail)[0]
}

/** Deletes all data of NATS, and checks that the logs of all HSMs are published again. */
const losesTheFeed = async (t: ExecutionContext, instance: Composition): Promise<void> => {
  const before = await feedOf(instance)
  await succeeds(t, instance, 'chaos', 'lose-feed')
  const after = await until(
    () => feedOf(instance),
    (feed) => feed?.state.num_subjects === before?.state.num_subjects,
  )
  t.true((before?.state.num_subjects ?? 0) >= 3)
  t.not(after?.created, before?.created)
}

/** Injects faults with `hsmlab chaos`, which reaches each service through its socket. No signer may fail. */
export const chaosByHand = async (
  t: ExecutionContext,
  instance: Composition,
  signers: ReadonlyArray<Signer>,
): Promise<void> => {
  const zoneC = (await hsmsOf(instance)).find(({ availabilityZone }) => availabilityZone === 'us-east-1c')
  const faults = againstAZone(zoneC?.hsmId ?? '')
  for (const args of faults) await succeeds(t, instance, 'chaos', ...args)
  t.deepEqual(
    (await listed(instance)).map((text) => text.split(' ')[0]),
    faults.map(([name]) => name),
  )
  await moreSignatures(signers, 3)
  await makeKey(t, instance, 'us-east-1c is of no use')
  t.is(new Set((await hsmsOf(instance)).map(({ digest }) => digest)).size, 2, 'it has not got the key')
  await whatCannotBeDone(t, instance)
  await succeeds(t, instance, 'chaos', 'heal')
  t.deepEqual(await listed(instance), [])
  await agreement(instance, 3)
  for (const args of [
    ['pause-az', 'us-east-1a'],
    ['kill-az', 'us-east-1a'],
    ['cut', 'us-east-1a'],
  ]) {
    await succeeds(t, instance, 'chaos', ...args)
    await moreSignatures(signers, 3)
    await succeeds(t, instance, 'chaos', 'heal', 'us-east-1a')
    await agreement(instance, 3)
  }
  await losesTheFeed(t, instance)
  noneFailed(t, signers, 'chaos by hand')
}

/** Runs built-in scenarios against the running containers. A tampered HSM is replaced in its zone. */
export const scenarios = async (t: ExecutionContext, instance: Composition): Promise<void> => {
  const before = await hsmsOf(instance)
  const result = await instance.hsmlab('chaos', 'run', 'az-outage', 'tamper', '--report', instance.file('reports'))
  t.is(result.status, 0, result.text)
  t.regex(result.text, /2 scenarios: 2 passed/)
  const after = await hsmsOf(instance)
  const zones = (hsms: typeof before) => hsms.map(({ availabilityZone }) => availabilityZone).toSorted()
  t.deepEqual(zones(after), zones(before))
  const known = new Set(before.map(({ hsmId }) => hsmId))
  t.is(after.filter(({ hsmId }) => !known.has(hsmId)).length, 1)
}
