import { cpSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { agreement, hsmsOf } from '../support/cluster.ts'
import { makeKey } from '../support/make-key.ts'
import { until } from '../support/until.ts'
import { startInstance, up, USER1 } from '../support/instance.ts'

type History = Readonly<{
  clusters: ReadonlyArray<Readonly<{ clusterId: string; state: string; hsms: ReadonlyArray<unknown> }>>
  hsms: ReadonlyArray<
    Readonly<{
      hsmId: string
      records: number
      users: ReadonlyArray<Readonly<{ username: string; failures: number }>>
      keys: ReadonlyArray<Readonly<{ keyReference: string; label: string; owner: string }>>
      deletedKeys: number
    }>
  >
  broken: ReadonlyArray<Readonly<{ log: string; code: string }>>
}>
type VerifyOutput = Readonly<{
  same: boolean
  compared: boolean
  logs: ReadonlyArray<Readonly<{ log: string; records: number; state: string; digest: string }>>
}>
type Life = Readonly<{
  keyReference: string
  life: ReadonlyArray<Readonly<{ what: string; detail: string; hsmId: string; atMicros: number }>>
}>

const now = (): string => new Date().toISOString()
const labelsOf = ({ hsms }: History): ReadonlyArray<ReadonlyArray<string>> =>
  hsms.map(({ keys }) => keys.map(({ label }) => label))

test.serial('replay shows the state at a time or a position, and the history of one key', async (t) => {
  const instance = await startInstance(t)
  const { asked, hsmlab, cloudhsmCli } = instance
  const replayAt = (place: string) => asked<History>('replay', '--at', place)

  const before = now()
  const reference = await makeKey(t, instance, 'first')
  const between = now()
  await makeKey(t, instance, 'second')
  await cloudhsmCli({ role: 'crypto-user', pin: 'user1:wrongpass' }, 'key', 'list')
  await agreement(instance, 3)
  const [lost] = await hsmsOf(instance)
  await hsmlab('chaos', 'kill-hsm', lost?.hsmId ?? '')
  const deleted = await cloudhsmCli(USER1, 'key', 'delete', '--filter', `key-reference=${reference}`)
  t.is(deleted.status, 0, deleted.text)
  // The log of a powered-off HSM is read from its disk.
  const meanwhile = await asked<VerifyOutput>('replay', '--verify')
  t.true(meanwhile.same && meanwhile.compared)
  t.deepEqual(
    meanwhile.logs.map(({ log, state }) => [log === lost?.hsmId, state]).filter(([isLost]) => isLost),
    [[true, 'unchecked']],
  )
  await hsmlab('chaos', 'heal')
  await until(
    () => instance.status(),
    ({ clusters }) => clusters[0]?.hsms.every(({ keys }) => keys === 1) ?? false,
  )

  t.deepEqual(labelsOf(await replayAt(before)), [[], [], []])
  t.deepEqual(labelsOf(await replayAt(between)), [['first'], ['first'], ['first']])
  const today = await asked<History>('replay')
  t.deepEqual(labelsOf(today), [['second'], ['second'], ['second']])
  t.deepEqual(
    today.hsms.map(({ deletedKeys }) => deletedKeys),
    [1, 1, 1],
  )
  // A correct password resets the failure count on the HSMs that received it.
  for (const { hsmId, users } of today.hsms) {
    const failures = users.find(({ username }) => username === 'user1')?.failures
    t.is(failures, hsmId === lost?.hsmId ? 1 : 0)
  }
  t.deepEqual(await replayAt('0'), { clusters: [], hsms: [], broken: [] })
  const [{ hsmId, records } = { hsmId: '', records: 0 }] = today.hsms
  const shorter = await replayAt(`${hsmId}:${records - 1}`)
  t.is(shorter.hsms.find((hsm) => hsm.hsmId === hsmId)?.records, records - 1)

  const { life } = await asked<Life>('replay', '--key', reference)
  t.is(life[0]?.what, 'generated')
  t.is(life[0]?.detail, 'by user1')
  t.is(new Set(life.map((step) => step.hsmId)).size, 3)
  t.is(life.filter(({ what }) => what === 'inserted').length, 2)
  t.is(life.filter(({ what }) => what === 'deleted').length, 3, 'on the one that was away as well')
  t.true(life.every(({ atMicros }, i) => i === 0 || atMicros >= (life[i - 1]?.atMicros ?? 0)))
})

/** Three HSMs, and the services that keep a state. */
const LOGS = [
  'controller',
  'kms',
  's3',
  'ebs',
  'cloudtrail',
  'databases',
  'iam',
  'log-groups',
  'cloudwatch',
  'hsm',
  'hsm',
  'hsm',
]

test.serial(
  'replay --verify gives the live state byte for byte, running and stopped, also after a crash',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const { asked } = instance
    for (const label of ['first', 'second']) await makeKey(t, instance, label)
    const running = await asked<VerifyOutput>('replay', '--verify')
    t.true(running.same && running.compared)
    t.deepEqual(
      running.logs.map(({ state }) => state),
      LOGS.map(() => 'same'),
    )
    // Verification also works during concurrent writes.
    const [, verified] = await Promise.all([
      Promise.all(['a', 'b', 'c'].map((label) => makeKey(t, instance, label))),
      asked<VerifyOutput>('replay', '--verify'),
    ])
    t.true(verified.same)

    await instance.kill()
    const stopped = await asked<VerifyOutput>('replay', '--verify')
    t.true(stopped.same)
    t.false(stopped.compared)
    t.deepEqual(
      stopped.logs.map(({ state }) => state),
      LOGS.map(() => 'unchecked'),
    )
    const result = await asked<History>('replay')

    await up(t, instance)
    const again = await asked<VerifyOutput>('replay', '--verify')
    t.true(again.same && again.compared)
    t.deepEqual(labelsOf(await asked<History>('replay')), labelsOf(result))
  },
)

test.serial('replay reports a log that belongs to another HSM, and replays the other logs', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  await makeKey(t, instance, 'first')
  await instance.stop()
  const hsmIn = (zone: string) =>
    join(instance.data, 'hsm', zone, readdirSync(join(instance.data, 'hsm', zone))[0] ?? '')
  const [one, other] = [hsmIn('us-east-1a'), hsmIn('us-east-1b')]
  rmSync(join(other, 'log'), { recursive: true })
  cpSync(join(one, 'log'), join(other, 'log'), { recursive: true })
  const refused = await instance.hsmlab('replay', '--verify')
  t.is(refused.status, 1)
  t.true(refused.text.includes(other.split('/').at(-1) ?? '?'), refused.text)
  t.regex(refused.text, /NOT REPLAYED: .* is another HSM's|NOT REPLAYED: .*hsm-/)
  t.regex(refused.text, /^1 of \d+ logs cannot be replayed\.$/m)
  const result = await instance.asked<History>('replay')
  t.deepEqual(labelsOf(result), [['first'], ['first']])
  t.deepEqual(
    result.broken.map(({ log }) => log),
    [other.split('/').at(-1) ?? '?'],
  )
})
