import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { levelDisk } from '@hsmlab/adapter-leveldb'
import { clientsAt } from '../event-log/clients.ts'
import { alterRecord } from '../event-log/damage-oracle.ts'
import { right } from '../event-log/fixture.ts'
import { hsmsOf, makeKey, replaceHsm, succeeds } from '../support/cluster.ts'
import { type Home, startInstance, USER1 } from '../support/instance.ts'
import { type EventJson, eventsOf, parseEvents, startFollower } from './event-ledger.ts'
import { compareInventory, killInventory } from './inventory-example.ts'

const withoutCursors = (events: ReadonlyArray<EventJson>) =>
  Object.groupBy(
    events.map(({ cursor: _cursor, ...event }) => event),
    ({ log }) => log,
  )

const cli = async (t: ExecutionContext, { cloudhsmCli }: Home, line: string): Promise<void> => {
  const { status, text } = await cloudhsmCli(USER1, ...line.split(' '))
  t.is(status, 0, text)
}

const refused = async (t: ExecutionContext, { hsmlab }: Home, args: ReadonlyArray<string>, cause: RegExp) => {
  const { status, stdout, stderr } = await hsmlab('events', ...args)
  t.deepEqual([status, stdout.toString()], [1, ''], stderr)
  t.regex(stderr, cause)
}

test('a cursor file and the example see each event once, through a new HSM, a moved clock and a stop', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const { kms } = clientsAt(instance)
  const [file, seen] = [instance.file('cursor'), [] as EventJson[]]
  const resume = async (...args: ReadonlyArray<string>) =>
    seen.push(...(await eventsOf(t, instance, '--all', '--cursor-file', file, ...args)))
  await makeKey(t, instance, 'old')
  const TargetKeyId = (await kms.createKey({})).KeyMetadata?.KeyId
  await kms.createAlias({ AliasName: 'alias/old', TargetKeyId })
  await Promise.all([resume(), killInventory(t, instance, 500)])

  await cli(t, instance, 'key set-attribute --filter attr.label=old --name label --value renamed')
  await cli(t, instance, 'key generate-asymmetric-pair ec --curve secp256r1 --public-label a --private-label b')
  await kms.disableKey({ KeyId: TargetKeyId })
  const before = seen.length
  t.is(await resume('-n', '3'), before + 3)
  await resume()
  const follower = await startFollower(t, instance, '--all', '--cursor-file', file)
  await succeeds(t, instance, 'clock', 'forward', '1h')
  const [replaced] = await hsmsOf(instance)
  await Promise.all([replaceHsm(t, instance, replaced), killInventory(t, instance, 1000)])
  await follower.waitFor('output', 'HsmCreated')
  follower.child.kill('SIGTERM')
  await follower.closed
  seen.push(...follower.events())
  await cli(t, instance, 'key delete --filter attr.label=renamed')
  await compareInventory(t, instance)
  await resume()
  await makeKey(t, instance, 'last')

  await instance.stop()
  const beforeStop = (await readFile(file, 'utf8')).trim()
  const rest = await eventsOf(t, instance, '--all', '--after-cursor', beforeStop)
  await resume()
  t.deepEqual(withoutCursors(seen), withoutCursors(await eventsOf(t, instance, '--all')))
  t.deepEqual(await eventsOf(t, instance, '--all', '--from', beforeStop), rest)
  await succeeds(t, instance, 'save', instance.file('state.tgz'))
  const saved = await instance.hsmlab(
    'events',
    '--all',
    '--json',
    '--after-cursor',
    beforeStop,
    '--data',
    instance.file('state.tgz'),
  )
  t.deepEqual(parseEvents(saved.stdout.toString()), rest, saved.stderr)

  const log = join(instance.data, 'kms')
  right(await right(await levelDisk(log).open(false)).close())
  await alterRecord(log, 1)
  await succeeds(t, instance, 'repair', 'kms', '--yes')
  await refused(t, instance, ['--all', '--cursor-file', file], /log kms .* repaired/s)
})

test('a cursor of another instance or from before a reset is refused, and a file with other content is kept', async (t) => {
  const [instance, other] = await Promise.all([startInstance(t), startInstance(t)])
  const cursorOf = async (home: Home) => (await eventsOf(t, home, '-n', '1'))[0]?.cursor ?? ''
  await succeeds(t, instance, 'checkpoint')
  await makeKey(t, instance, 'discarded')
  const cursor = await cursorOf(instance)
  const ask = async (query: string) => {
    const headers = { authorization: `Bearer ${instance.env['HSMLAB_API_TOKEN']}` }
    const response = await fetch(`${instance.env['HSMLAB_API_URL']}/v1/events?${query}`, { headers })
    return { status: response.status, ...((await response.json()) as object) }
  }
  t.like(await ask(`after=${cursor}&type=KeyInserted`), { status: 200, hasMore: false })
  await refused(t, other, ['--after-cursor', cursor], /another\s+(?:copy of this\s+)?instance/)
  const follower = await startFollower(t, instance, '--after-cursor', cursor)
  await succeeds(t, instance, 'reset', '--to-checkpoint')
  t.deepEqual(await follower.closed, [1, null])
  await refused(t, instance, ['--after-cursor', cursor], /before a reset/)
  t.like(await ask(`after=${cursor}&type=KeyInserted`), { status: 409, code: 'CursorOutdated' })
  t.like(await ask(`after=${cursor.slice(0, -9)}`), { status: 400, code: 'CursorInvalid' })
  for (const query of ['limit=0', 'all=yes', 'from=yesterday', `from=now&after=${cursor}`, 'types=KeyDeleted'])
    t.like(await ask(query), { status: 400, code: 'InvalidArgument' }, query)
  t.like(await ask(`after=${await cursorOf(instance)}`), { status: 200 })

  const notes = instance.file('notes.txt')
  await writeFile(notes, 'my notes\n')
  await refused(t, instance, ['--cursor-file', notes], /notes.txt exists, and is not a cursor file/)
  t.is(await readFile(notes, 'utf8'), 'my notes\n')
  await refused(t, instance, ['--cursor-file', instance.file('no/folder')], /Cannot write/)
  await writeFile(notes, `\ufeff${await cursorOf(instance)}\r\n`, 'utf16le')
  t.deepEqual(await eventsOf(t, instance, '--cursor-file', notes, '--type', 'HsmCreated'), [])
})
