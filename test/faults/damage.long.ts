import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { HsmStatus } from '@hsmlab/operator-api'
import { alterRecord } from '../event-log/damage-oracle.ts'
import { overNats, startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { killService } from '../support/processes.ts'
import { dataOf, type Home, makeHome, up, USER1 } from '../support/instance.ts'

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
const ZONE = 'us-east-1b'

type StoppedInstance = Home & Readonly<{ hsmId: string; hsm: string; log: string; labels: ReadonlyArray<string> }>
type KeyList = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ attributes: Readonly<{ label: string }> }>> }>

const makeKey = async (t: ExecutionContext, home: Home, label: string): Promise<string> => {
  const args = ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']
  const created = await home.cloudhsmCli(USER1, ...args)
  t.is(created.status, 0, created.text)
  return label
}

const LABELS = ['first', 'second']

const ends: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of ends.reverse()) await end()
})
let prepared: Promise<Home> | undefined

/** Creates one key in each of two runs, so that the older records are in a table file and the newer ones in the write-ahead log. */
const prepare = async (t: ExecutionContext): Promise<Home> => {
  const owner = { teardown: (end: () => unknown) => void ends.push(end) }
  const home = await makeHome(owner)
  for (const label of LABELS) {
    const running = await up(owner, home)
    await makeKey(t, home, label)
    await running.stop()
  }
  return home
}

/** A stopped instance with two keys. Each test gets its own copy of the same data. */
const stoppedInstance = async (t: ExecutionContext): Promise<StoppedInstance> => {
  const labels = LABELS
  const original = await (prepared ??= prepare(t))
  const home = await makeHome(t)
  cpSync(original.data, home.data, { recursive: true })
  const [hsmId = ''] = readdirSync(join(home.data, 'hsm', ZONE))
  const hsm = join(home.data, 'hsm', ZONE, hsmId)
  return { ...home, hsmId, hsm, log: join(hsm, 'log'), labels }
}

/** Flips one bit in the middle of the largest file whose name has this ending. */
const flipBit = (folder: string, ending: string): void => {
  const [largest = ''] = readdirSync(folder)
    .filter((name) => /^\d/.test(name) && name.endsWith(ending))
    .map((name) => join(folder, name))
    .sort((a, b) => statSync(b).size - statSync(a).size)
  const bytes = readFileSync(largest)
  const middle = bytes.length >> 1
  bytes[middle] = (bytes[middle] ?? 0) ^ 0x10
  writeFileSync(largest, bytes)
}

const logOf = ({ data }: Home): string => readFileSync(join(data, 'hsmlab.log'), 'utf8')

const hsmsOf = async (home: Home): Promise<ReadonlyArray<HsmStatus>> => (await home.status()).clusters[0]?.hsms ?? []

/** Waits until the log file reports the HSM's damage. The other HSMs must have every key and create new ones. */
const reportsAndServes = async (t: ExecutionContext, stopped: StoppedInstance, logPattern: RegExp): Promise<void> => {
  await until(
    async () => logOf(stopped),
    (log) => logPattern.test(log) && log.includes(stopped.hsmId),
  )
  const list = await stopped.cloudhsmCli(USER1, 'key', 'list')
  t.deepEqual(
    dataOf<KeyList>(list).matched_keys.map(({ attributes }) => attributes.label),
    stopped.labels,
  )
  await makeKey(t, stopped, 'third')
}

/** Asserts that hsmlab starts, reports the damage, serves from the other HSMs, and replaces the damaged HSM. */
const servesAndReplaces = async (t: ExecutionContext, stopped: StoppedInstance, logPattern: RegExp): Promise<void> => {
  await up(t, stopped)
  await reportsAndServes(t, stopped, logPattern)
  const keys = stopped.labels.length + 1
  const hsms = await until(
    () => hsmsOf(stopped),
    (listed) => listed.length === 3 && listed.every((hsm) => hsm.state === 'ACTIVE' && hsm.keys === keys),
  )
  t.is(new Set(hsms.map(({ digest }) => digest)).size, 1)
  t.false(hsms.some(({ hsmId }) => hsmId === stopped.hsmId))
  t.deepEqual(hsms.map(({ availabilityZone }) => availabilityZone as string).toSorted(), ZONES)
}

/** Asserts that hsmlab starts, shows the HSM as degraded with the cause, and serves from the other HSMs. */
const servesWithout = async (t: ExecutionContext, stopped: StoppedInstance, logPattern: RegExp): Promise<void> => {
  await up(t, stopped)
  const hsms = await until(
    () => hsmsOf(stopped),
    (listed) => listed.some(({ state }) => state === 'DEGRADED'),
  )
  t.deepEqual(
    hsms.filter(({ state }) => state !== 'ACTIVE').map(({ hsmId }) => hsmId as string),
    [stopped.hsmId],
  )
  t.true(hsms.every(({ hsmId, digest }) => (hsmId === stopped.hsmId) === (digest === undefined)))
  await reportsAndServes(t, stopped, logPattern)
}

test.serial('an HSM with a flipped bit in a table file is reported and replaced while the others serve', async (t) => {
  const stopped = await stoppedInstance(t)
  await alterRecord(stopped.hsm, 1)
  await servesAndReplaces(t, stopped, /is damaged: record \d+/)
})

test.serial(
  'an HSM with a flipped bit in its write-ahead log is reported and replaced while the others serve',
  async (t) => {
    const stopped = await stoppedInstance(t)
    flipBit(stopped.log, '.log')
    await servesAndReplaces(t, stopped, /is damaged|went back in time|cannot be opened/)
  },
)

test.serial('an HSM whose log was deleted is reported and replaced while the others serve', async (t) => {
  const stopped = await stoppedInstance(t)
  rmSync(stopped.log, { recursive: true })
  await servesAndReplaces(t, stopped, /is missing|went back in time|is gone/)
})

test.serial('an HSM whose folder was deleted is reported while the others serve', async (t) => {
  const stopped = await stoppedInstance(t)
  rmSync(stopped.hsm, { recursive: true })
  await servesWithout(t, stopped, /This zone has no hsm-/)
})

test.serial('an HSM whose log was rolled back is reported and replaced while the others serve', async (t) => {
  const home = await makeHome(t)
  const first = await up(t, home)
  const labels = [await makeKey(t, home, 'first')]
  await first.stop()
  const [hsmId = ''] = readdirSync(join(home.data, 'hsm', ZONE))
  const hsm = join(home.data, 'hsm', ZONE, hsmId)
  cpSync(join(hsm, 'log'), home.file('older'), { recursive: true })
  const second = await up(t, home)
  labels.push(await makeKey(t, home, 'second'))
  await second.stop()
  rmSync(join(hsm, 'log'), { recursive: true })
  cpSync(home.file('older'), join(hsm, 'log'), { recursive: true })
  await servesAndReplaces(
    t,
    { ...home, hsmId, hsm, log: join(hsm, 'log'), labels },
    /went back in time: it holds \d+ records/,
  )
})

test.serial(
  'an HSM whose whole folder was rolled back is detected by its peers and recovers its keys from them',
  async (t) => {
    const home = await makeHome(t)
    const first = await up(t, home)
    await first.stop()
    const [hsmId = ''] = readdirSync(join(home.data, 'hsm', ZONE))
    const hsm = join(home.data, 'hsm', ZONE, hsmId)
    cpSync(hsm, home.file('older'), { recursive: true })
    const second = await up(t, home)
    for (const label of ['first', 'second', 'third']) await makeKey(t, home, label)
    await second.stop()
    rmSync(hsm, { recursive: true })
    cpSync(home.file('older'), hsm, { recursive: true })

    await up(t, home)
    const agreed = await until(
      () => hsmsOf(home),
      (hsms) =>
        new Set(hsms.map(({ digest }) => digest)).size === 1 && hsms.every(({ digest }) => digest !== undefined),
    )
    t.deepEqual(
      agreed.map(({ keys }) => keys),
      [3, 3, 3],
    )
    await until(
      async () => logOf(home),
      (log) => log.includes('an HSM shows another history than it did before') && log.includes(hsmId),
    )
  },
)

test.serial('hsmlab starts with a damaged controller log, and status reports the damage', async (t) => {
  const stopped = await stoppedInstance(t)
  await alterRecord(join(stopped.data, 'controller'), 1)
  await up(t, stopped)
  t.like((await stopped.status()).logProblems, [{ log: 'controller', kind: 'damaged' }])
})

test.serial('over NATS, a damaged log stops only its own service, and repair restores the service', async (t) => {
  const home = await startOverNats(t)
  if (home === undefined) return
  const label = await makeKey(t, home, 'first')
  await home.stop()
  for (const log of ['controller', 's3']) rmSync(join(home.data, log, 'head'))
  await up(t, home, ...overNats(home.server))
  t.deepEqual(
    (await home.status()).logProblems?.map(({ log }) => log),
    ['controller', 's3'],
  )
  const repaired = await home.hsmlab('repair', '--stop', '--yes')
  t.is(repaired.status, 0, repaired.text)
  await up(t, home, ...overNats(home.server))
  t.true((await home.cloudhsmCli(USER1, 'key', 'list')).text.includes(label))
})

const DAMAGES: ReadonlyArray<readonly [string, (audit: string) => void]> = [
  ['a flipped bit in a table', (audit) => flipBit(join(audit, 'log'), '.ldb')],
  ['a flipped bit in the newest file', (audit) => flipBit(join(audit, 'log'), '.log')],
  ['a damaged list of files', (audit) => writeFileSync(join(audit, 'log', 'CURRENT'), 'MANIFEST-999999\n')],
  ['a lost head file', (audit) => rmSync(join(audit, 'head'))],
  ['all of it lost', (audit) => rmSync(audit, { recursive: true })],
]

test.serial('after any damage to the audit log, hsmlab starts, reports it and recovers every record', async (t) => {
  const stopped = await stoppedInstance(t)
  const intact = stopped.file('sound')
  cpSync(stopped.data, intact, { recursive: true })
  const before = (await stopped.hsmlab('audit', 'show', '--json')).text.trim().split('\n')
  for (const [what, damage] of DAMAGES) {
    rmSync(stopped.data, { recursive: true })
    cpSync(intact, stopped.data, { recursive: true })
    damage(join(stopped.data, 'audit'))
    const running = await up(t, stopped)
    const { status, text } = await stopped.hsmlab('audit', 'verify')
    t.is(status, 0, `${what}: ${text}`)
    t.is(text.match(/^hsm-.*complete and unaltered$/gm)?.length, 3, what)
    t.regex(text, /^The audit log was damaged and rebuilt at /m, what)
    const after = new Set((await stopped.hsmlab('audit', 'show', '--json')).text.split('\n'))
    t.deepEqual(
      before.filter((record) => !after.has(record)),
      [],
      what,
    )
    t.true(readdirSync(join(stopped.data, 'audit')).some((name) => name.startsWith('damaged-')))
    await running.stop()
    t.is((await stopped.hsmlab('audit', 'verify')).status, 0, 'also when it does not run')
  }
})

test.serial('over NATS, commands wait for a crashed service, and a damaged audit log is rebuilt', async (t) => {
  const home = await startOverNats(t)
  if (home === undefined) return
  await makeKey(t, home, 'first')
  await killService(home.ready.pid, 'controller')
  const [during, replayed] = await Promise.all([home.status(), home.hsmlab('replay', '--verify')])
  t.is(replayed.status, 0, replayed.text)
  t.is(during.clusters.length, during.controllerAway ? 0 : 1, 'status waits two seconds, and then reports the outage')
  t.is((await home.status()).clusters.length, 1)
  await killService(home.ready.pid, 'audit-sink')
  const verified = await home.hsmlab('audit', 'verify')
  t.is(verified.status, 0, verified.text)
  await home.stop()
  writeFileSync(join(home.data, 'audit', 'log', 'CURRENT'), 'MANIFEST-999999\n')
  await up(t, home, ...overNats(home.server))
  const { status, text } = await home.hsmlab('audit', 'verify')
  t.is(status, 0, text)
  t.is(text.match(/^hsm-.*complete and unaltered$/gm)?.length, 3, text)
  t.regex(text, /^The audit log was damaged and rebuilt at /m)
})
