/** Changes keys through faults, keeps its own list of what it did, and compares `events`, `--follow` and `replay --at` with that list. */
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type ClusterContents, withLogs } from '@hsmlab/audit'
import { NODE } from '@hsmlab/ports/programs'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { ADMIN, bin, type CliLogin, type Home, type Instance, PIN, USER1 } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { killGroup, launch } from '../support/run.ts'
import { randomBytes, randomInt } from '../support/seeded.ts'
import { until } from '../support/until.ts'

export type EventJson = Readonly<{
  log: string
  position: number
  point: string
  reference?: string
  type: string
  text: string
  by?: string
  data: object
  cursor: string
  keys: ReadonlyArray<Readonly<{ names: ReadonlyArray<string> }>>
}>

export const parseEvents = (text: string): ReadonlyArray<EventJson> =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as EventJson)

export const eventsOf = async (t: ExecutionContext, { hsmlab }: Home, ...args: ReadonlyArray<string>) => {
  const { status, stdout, stderr } = await hsmlab('events', '--json', ...args)
  t.is(status, 0, stderr)
  return parseEvents(stdout.toString())
}

export const startFollower = async (t: ExecutionContext, { data }: Home, ...args: ReadonlyArray<string>) => {
  const child = launch(NODE, [bin('hsmlab'), 'events', '--follow', '--json', '--data', data, ...args])
  t.teardown(() => killGroup(child))
  const seen = { output: '', notes: '' }
  child.stdout.on('data', (chunk: Buffer) => (seen.output += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (seen.notes += chunk.toString()))
  const waitFor = (stream: keyof typeof seen, text: string) =>
    until(
      async () => seen[stream],
      (all) => all.includes(text),
    )
  const closed = once(child, 'close')
  await waitFor('notes', 'Following')
  return { child, closed, seen, waitFor, events: () => parseEvents(seen.output) }
}

/** The masked keys and password verifiers, as the logs store them. */
const storedSecrets = async ({ data }: Home): Promise<ReadonlyArray<string>> => {
  const found = new Set<string>()
  const visit = (_position: number, payload: Uint8Array): boolean => {
    for (const [, value = ''] of Buffer.from(payload)
      .toString()
      .matchAll(/"(?:sealed\w*|\w*erifier)":"([^"]+)"/g))
      found.add(value)
    return true
  }
  const read = await withLogs(data, async ({ sources }) =>
    E.right(await Promise.all(sources.map((each) => each.read(undefined, visit)))),
  )
  if (E.isLeft(read)) throw new Error(read.left.message)
  return [...found]
}

/** The users with whom each key is shared, by label. */
type Shares = Record<string, ReadonlyArray<string>>

const sharesAt = async ({ asked }: Home, point: string) => {
  const { contents } = await asked<Readonly<{ contents: ReadonlyArray<ClusterContents> }>>('replay', '--at', point)
  return Object.fromEntries(contents[0]?.keys.map(({ name, fields }) => [name, fields['shared-users']]) ?? []) as Shares
}

/** `faults` are arguments of `hsmlab chaos`, in which ZONE and HSM stand for a random one. */
export const compareWithLedger = async (t: ExecutionContext, instance: Instance, faults: ReadonlyArray<string>) => {
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const follower = await startFollower(t, instance, '--all')
  const cli = async (as: CliLogin, line: string) => {
    const { status, text } = await instance.cloudhsmCli(as, ...line.split(' '))
    t.is(status, 0, text)
  }
  const [key, password] = [randomBytes(32), randomBytes(8).toString('hex')]
  await writeFile(instance.file('known'), key)
  await programs.succeeds(
    '--login',
    '--pin',
    PIN,
    ...'--write-object known --type secrkey --key-type AES:32 --label known --sensitive --private'.split(' '),
  )
  await cli(ADMIN, `user create --username bob --role crypto-user --password ${password}`)
  await instance.cloudhsmCli({ role: 'crypto-user', pin: `${password}:password1` }, 'key', 'list')

  const shares: Shares = { known: [] }
  const ledger: Array<Readonly<{ change: string; time: string; shares: Shares }>> = []
  const record = (change: string) =>
    ledger.push({ change, time: new Date(Date.now() + 1).toISOString(), shares: { ...shares } })
  const changeAnyKey = async () => {
    const labels = Object.keys(shares)
    const label = labels[randomInt(labels.length)] ?? ''
    const verb = randomInt(3) === 0 && labels.length > 1 ? 'delete' : shares[label]?.length === 0 ? 'share' : 'unshare'
    await cli(
      USER1,
      `key ${verb} --filter attr.label=${label}${verb === 'delete' ? '' : ' --username bob --role crypto-user'}`,
    )
    if (verb === 'delete') Reflect.deleteProperty(shares, label)
    else shares[label] = verb === 'share' ? ['bob'] : []
    record(`"${label}" ${verb}d`)
  }
  for (const rest = [...faults]; rest.length > 0;) {
    const { hsmId = '', availabilityZone = '' } = (await hsmsOf(instance))[randomInt(3)] ?? {}
    const [fault = ''] = rest.splice(randomInt(rest.length), 1)
    await succeeds(t, instance, 'chaos', ...fault.replace('ZONE', availabilityZone).replace('HSM', hsmId).split(' '))
    const label = `key-${rest.length}`
    await makeKey(t, instance, label)
    shares[label] = []
    record(`"${label}" generated`)
    await follower.waitFor('output', `"${label}"`)
    await changeAnyKey()
    await changeAnyKey()
    await succeeds(t, instance, 'chaos', 'heal')
    await agreement(instance, 3)
  }

  const listed = await eventsOf(t, instance, '--all')
  for (const log of new Set(listed.map((each) => each.log))) {
    const inLog = (events: ReadonlyArray<EventJson>) =>
      events.flatMap((each) => (each.log === log ? `${each.position} ${each.type}` : []))
    const own = inLog(listed)
    t.true(
      own.every((each, i) => each.startsWith(`${i + 1} `)),
      log,
    )
    await follower.waitFor('output', `"${log}:${own.length}"`)
    t.deepEqual(inLog(follower.events()).slice(0, own.length), own)
  }
  const followed = follower.events().map(({ point }) => point)
  t.is(new Set(followed).size, followed.length)

  // Each HSM records a change, and the first one stands for all.
  const changeOf = (event: EventJson | undefined) =>
    /".*" (?:generated|(?:un)?shared|deleted)(?=(?: \w+ bob)? by user1$)/.exec(event?.text ?? '')?.[0]
  const changes = listed.filter(changeOf).filter((each, i, all) => changeOf(each) !== changeOf(all[i - 1]))
  t.deepEqual(
    changes.map(changeOf),
    ledger.map(({ change }) => change),
  )
  for (const [i, entry] of ledger.entries()) {
    const points = [entry.time, changes[i]?.point, changes[i]?.reference]
    for (const point of points)
      t.deepEqual(await sharesAt(instance, point ?? ''), entry.shares, `${entry.change} at ${point}`)
  }

  const outputs = [follower.seen.output, follower.seen.notes]
  for (const line of [
    'events --all',
    'events --all --json',
    `replay --at ${ledger[0]?.time}`,
    `replay --json --at ${ledger[0]?.time}`,
  ])
    outputs.push((await instance.hsmlab(...line.split(' '))).text)
  const secrets = [password, key.toString('hex'), key.toString('base64'), ...(await storedSecrets(instance))]
  t.true(secrets.length > 20)
  t.is(
    secrets.findIndex((secret) => outputs.some((output) => output.includes(secret))),
    -1,
  )
  return follower.seen.notes
}
