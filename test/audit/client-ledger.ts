/** Changes users and keys through incidents, records what real clients get at each moment, and compares replay and the audit with that. */
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import type { ExecutionContext } from 'ava'
import type { ClusterContents, Diff, FindingsReport, History, Inventory, KeyHistory, UserHistory } from '@hsmlab/audit'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { ADMIN, type CliLogin, type Instance, USER1 } from '../support/instance.ts'
import { randomInt } from '../support/seeded.ts'
import { until } from '../support/until.ts'
import { sdkOptions } from './under-faults/rounds.ts'

const USERS = ['carol', 'dave', 'erin']

type Key = Readonly<{ id: string; label: string; sharedWith: ReadonlyArray<string>; isExtractable: boolean }>

/** `keys` is the owner's list. `logins` has the ids of the keys that each user listed, if the login succeeded. */
type Observation = Readonly<{
  title: string
  time: string
  state: string
  keys: ReadonlyArray<Key>
  logins: Readonly<Record<string, ReadonlyArray<string>>>
}>

/** `ids` has every key that was ever listed. */
type Run = Readonly<{
  t: ExecutionContext
  instance: Instance
  aws: CloudHSMV2
  ledger: Observation[]
  ids: Set<string>
}>

type ListedKey = Readonly<{
  'key-reference': string
  'key-info': Readonly<{ 'shared-users': ReadonlyArray<Readonly<{ username: string }>> }>
  attributes: Readonly<{ label: string; extractable: boolean }>
}>

const shuffled = <A>(all: ReadonlyArray<A>): ReadonlyArray<A> => {
  const rest = [...all]
  return all.flatMap(() => rest.splice(randomInt(rest.length), 1))
}
const idsOf = (all: ReadonlyArray<Readonly<{ id: string }>>) => all.map(({ id }) => id).sort()
const idsSharedWith = (keys: ReadonlyArray<Key>, name: string) =>
  idsOf(keys.filter(({ sharedWith }) => sharedWith.includes(name)))
const now = (): string => new Date(Date.now() + 1).toISOString()

/** `undefined` if the login is refused. */
const listKeys = async ({ t, instance }: Run, name: string): Promise<ReadonlyArray<Key> | undefined> => {
  const login = { role: 'crypto-user', pin: `${name}:password1` } as const
  const { status, stdout, text } = await instance.cloudhsmCli(login, 'key', 'list', '--verbose', '--max-items', '99')
  if (status !== 0) return void t.regex(text, /name doesn't exist/)
  return (JSON.parse(stdout.toString()) as { data: { matched_keys: ListedKey[] } }).data.matched_keys.map((key) => ({
    id: key['key-reference'],
    label: key.attributes.label,
    sharedWith: key['key-info']['shared-users'].map(({ username }) => username),
    isExtractable: key.attributes.extractable,
  }))
}

const clusterState = async ({ aws }: Run) => (await aws.describeClusters()).Clusters?.[0]?.State ?? ''
const untilState = (run: Run, wanted: string) =>
  until(
    () => clusterState(run),
    (state) => state === wanted,
  )
const untilReached = ({ instance }: Run, count: number) =>
  until(
    () => instance.cloudhsmCli(undefined, 'cluster', 'hsm-info'),
    ({ text }) => text.match(/serial-number/g)?.length === count,
  )

const observe = async (run: Run, title: string): Promise<Observation> => {
  const keys = (await listKeys(run, 'user1')) ?? []
  const logins: Record<string, ReadonlyArray<string>> = {}
  for (const name of USERS) {
    const listed = await listKeys(run, name)
    if (listed !== undefined) logins[name] = idsOf(listed)
  }
  const observation = { title, state: await clusterState(run), time: now(), keys, logins }
  for (const { id } of keys) run.ids.add(id)
  run.ledger.push(observation)
  return observation
}

const auditedKeys = async ({ instance, ids }: Run): Promise<ReadonlyArray<Key>> => {
  const keys: Key[] = []
  for (const id of [...ids].sort()) {
    const [key] = (await instance.asked<KeyHistory>('audit', 'key', id)).keys
    if (key?.kind !== 'hsm' || key.deletedAtMicros !== undefined || key.hsms.length === 0) continue
    keys.push({
      id,
      label: key.label,
      sharedWith: key.sharedWith,
      isExtractable: key.attributes['CKA_EXTRACTABLE'] === true,
    })
  }
  return keys
}

/** The histories have no `--at`, so they are compared at once. The last line about an account or a share must give its state. */
const compareHistories = async (run: Run, { title, keys, logins }: Observation) => {
  run.t.deepEqual(await auditedKeys(run), keys, `audit key, ${title}`)
  for (const name of USERS) {
    const { lines } = await run.instance.asked<UserHistory>('audit', 'user', name)
    const exists = /^(?:created a user|restored a user|changed a password)/.test(
      lines.findLast(({ targetUser }) => targetUser === name)?.what ?? '',
    )
    const shared = idsOf(keys).filter((id) => {
      const last = lines.findLast(({ key, kind }) => key === id && kind === 'change')
      return last !== undefined && last.what !== 'unshared' && !last.detail.split('no longer')[1]?.includes(name)
    })
    run.t.deepEqual(exists ? shared : undefined, logins[name], `audit user ${name}, ${title}`)
  }
}

/** With `hsmId`, the keys are those of a client that reaches only this HSM. */
const replayed = async ({ instance }: Run, time: string, hsmId?: string) => {
  const { clusters, contents } = await instance.asked<History & { contents: ClusterContents[] }>('replay', '--at', time)
  const { users = [], keys: merged = [], differences = [] } = contents[0] ?? {}
  const keys = merged.map(({ id, fields: common }) => {
    const fields = { ...common, ...differences.find((each) => each.hsmId === hsmId && each.id === id)?.fields }
    return {
      id,
      label: fields['label'],
      sharedWith: fields['shared-users'],
      isExtractable: fields['extractable'],
    } as Key
  })
  const logins = idsOf(users).flatMap((name) =>
    USERS.includes(name) ? [[name, idsSharedWith(keys, name)] as const] : [],
  )
  return { state: clusters[0]?.state, keys, logins: Object.fromEntries(logins) }
}

const comparePast = async (run: Run, { title, time, ...seen }: Observation) => {
  const { t, instance } = run
  t.deepEqual(await replayed(run, time), seen, `replay, ${title}`)
  const { keys } = await instance.asked<Inventory>('audit', 'inventory', '--at', time)
  t.deepEqual(
    keys.map(({ key, name }) => `${key} ${name}`).sort(),
    seen.keys.map(({ id, label }) => `${id} ${label}`),
    `inventory, ${title}`,
  )
  const { findings } = await instance.asked<FindingsReport>('audit', 'findings', '--at', time)
  t.deepEqual(
    findings.flatMap(({ rule, subject }) => (rule === 'extractable-key' ? subject.name : [])).sort(),
    seen.keys.flatMap(({ label, isExtractable }) => (isExtractable ? label : [])).sort(),
    `findings, ${title}`,
  )
}

const itemsOf = ({ state, keys, logins }: Observation): Readonly<Record<string, string>> => ({
  cluster: state,
  ...Object.fromEntries(keys.map((key) => [key.id, JSON.stringify(key)])),
  ...Object.fromEntries(Object.keys(logins).map((name) => [name, ''])),
})

const compareDiff = async ({ t, instance }: Run, from: Observation, to: Observation) => {
  const [before, after] = [itemsOf(from), itemsOf(to)]
  const expected = Object.keys({ ...before, ...after })
    .filter((id) => before[id] !== after[id])
    .map((id) => `${id} ${id in before ? (id in after ? 'changed' : 'removed') : 'added'}`)
  const listed = (await instance.asked<Diff>('replay', '--diff', from.time, to.time)).changes
    .filter(({ kind, change }) => kind !== 'hsm' && !(kind === 'user' && change === 'changed'))
    .map(({ kind, id, change }) => `${kind === 'cluster' ? kind : id} ${change}`)
  t.deepEqual(listed.sort(), expected.sort(), `replay --diff, ${to.title}`)
}

const cli = async ({ t, instance }: Run, as: CliLogin, line: string) => {
  const { status, text } = await instance.cloudhsmCli(as, ...line.split(' '))
  t.is(status, 0, `${line}: ${text}`)
}
const chaos = ({ t, instance }: Run, line: string) => succeeds(t, instance, 'chaos', ...line.split(' '))
const account = (name: string): string => `--username ${name} --role crypto-user`
const createUser = (run: Run, name: string) => cli(run, ADMIN, `user create ${account(name)} --password password1`)
const deleteUser = (run: Run, name: string) => cli(run, ADMIN, `user delete ${account(name)}`)
const changeKey = (run: Run, id: string, line: string) => cli(run, USER1, `key ${line} --filter key-reference=${id}`)

const settle = async (run: Run, title: string): Promise<Observation> => {
  await chaos(run, 'heal')
  await agreement(run.instance, 3)
  await untilState(run, 'ACTIVE')
  await untilReached(run, 3)
  const observation = await observe(run, title)
  await compareHistories(run, observation)
  return observation
}

/** The extractable key `id` is shared with `name`, and not with `other`. The user `absent` does not exist. */
type Cast = Readonly<{ id: string; name: string; other: string; absent: string }>

const keyChanges = ({ id, name, other }: Cast): ReadonlyArray<string> =>
  shuffled([
    `unshare ${account(name)}`,
    `share ${account(other)}`,
    'set-attribute --name extractable --value false',
    `set-attribute --name label --value renamed-${id}`,
  ])

export const outage = async (run: Run, cast: Cast) => {
  await chaos(run, `kill-az ${shuffled(await hsmsOf(run.instance))[0]?.availabilityZone}`)
  await untilState(run, 'DEGRADED')
  for (const line of keyChanges(cast).slice(0, 2)) await changeKey(run, cast.id, line)
  await deleteUser(run, cast.name)
  await observe(run, 'during an outage')
  run.t.false(cast.name in (await settle(run, 'after an outage')).logins)
  await createUser(run, cast.name)
  await settle(run, 'after a user was created again')
}

/** The client changes the key on two HSMs, and then on the third one, which has missed those changes. */
export const partition = async (run: Run, cast: Cast) => {
  const [one, ...others] = shuffled(await hsmsOf(run.instance))
  const [minority, majority] = [one?.availabilityZone, others.map((hsm) => hsm.availabilityZone).join()]
  const lines = keyChanges(cast)
  await chaos(run, `cut ${minority} --from ${majority}`)
  await chaos(run, `loss ${minority} --from proxy --percent 100`)
  for (const line of lines.slice(0, 2)) await changeKey(run, cast.id, line)
  await compareHistories(run, await observe(run, 'during a partition'))
  await chaos(run, `cut ${majority} --from proxy`)
  await chaos(run, 'heal loss')
  await untilReached(run, 1)
  for (const line of lines.slice(2)) await changeKey(run, cast.id, line)
  const [local, audited, time] = [await listKeys(run, 'user1'), await auditedKeys(run), now()]
  const healed = await settle(run, 'after a partition')
  run.t.notDeepEqual(local, healed.keys)
  run.t.deepEqual((await replayed(run, time, one?.hsmId)).keys, local)
  run.t.deepEqual(audited, healed.keys)
  await comparePast(run, { ...healed, time, title: 'on both sides of a partition' })
}

export const recovery = async (run: Run, cast: Cast) => {
  const { t, instance, aws } = run
  const backups = async () => (await aws.describeBackups({ Filters: { states: ['READY'] } })).Backups?.length ?? 0
  const [before, backedUp] = [await backups(), run.ledger.at(-1)]
  await chaos(run, 'backup')
  await until(backups, (count) => count > before)
  await chaos(run, 'heal')
  for (const line of keyChanges(cast)) await changeKey(run, cast.id, line)
  for (const { id } of shuffled(backedUp?.keys.filter((key) => key.id !== cast.id) ?? []).slice(0, 1))
    await changeKey(run, id, 'delete')
  await makeKey(t, instance, `lost-${run.ledger.length}`)
  await deleteUser(run, cast.name)
  await createUser(run, cast.absent)
  await settle(run, 'after a backup')
  const old = (await hsmsOf(instance)).map(({ hsmId }) => hsmId)
  // The controller would otherwise take a new backup from the last HSM.
  await chaos(run, 'pause-service controller')
  for (const hsmId of old) await chaos(run, `tamper ${hsmId} --yes`)
  await chaos(run, 'heal')
  await until(
    () => hsmsOf(instance),
    (hsms) => hsms.every(({ hsmId }) => !old.includes(hsmId)),
  )
  const { keys, logins } = await settle(run, 'after a recovery')
  t.deepEqual([keys, logins], [backedUp?.keys, backedUp?.logins])
}

/** Runs the incidents in a random order. The instance needs `--no-key-availability-check`. */
export const compareWithClients = async (
  t: ExecutionContext,
  instance: Instance,
  incidents: ReadonlyArray<typeof outage>,
) => {
  const run: Run = { t, instance, aws: new CloudHSMV2(sdkOptions(instance)), ledger: [], ids: new Set() }
  t.teardown(() => run.aws.destroy())
  for (const name of USERS) await createUser(run, name)
  await observe(run, 'at the start')
  for (const incident of shuffled(incidents)) {
    const [name = '', other = '', absent = ''] = shuffled(USERS)
    const [label, logins] = [`key-${run.ledger.length}`, run.ledger.at(-1)?.logins ?? {}]
    for (const each of [name, other]) if (!(each in logins)) await createUser(run, each)
    if (absent in logins) await deleteUser(run, absent)
    await cli(
      run,
      USER1,
      `key generate-symmetric aes --label ${label} --key-length-bytes 32 --share-crypto-users ${name}`,
    )
    await agreement(instance, 3)
    const { keys } = await observe(run, `with the new ${label}`)
    await incident(run, { id: keys.find((key) => key.label === label)?.id ?? '', name, other, absent })
  }
  for (const [i, observation] of run.ledger.entries()) {
    await comparePast(run, observation)
    await compareDiff(run, run.ledger[i - 1] ?? observation, observation)
  }
}
