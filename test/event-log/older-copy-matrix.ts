import { cp, readdir, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import type { ExecutionContext, TestFn } from 'ava'
import { servicesIn } from '@hsmlab/instance'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { type Home, makeHome, up, upOnWarmHost } from '../support/instance.ts'
import { until } from '../support/until.ts'
import { valuesOf } from './damage-oracle.ts'
import { reportedLoss, useEveryService } from './repair-matrix.ts'

/** The folder of each log that is not an HSM's, from the table of services, and the operator's. */
export const SERVICE_LOGS = [...servicesIn([]).flatMap(({ logFolders = [] }) => logFolders), 'operator']
export const ZONE_FOLDER = join('hsm', 'us-east-1b')

/** The moments of the copies, the oldest first. The last one is the current state: hsmlab was killed there. */
export const MOMENTS = ['stopped', 'running', 'killed'] as const
type Moment = (typeof MOMENTS)[number]

/**
 * A case replaces `folders` in the current data folder with their copies from a moment, or removes them. With `'whole'`, it restores the
 * whole data folder, which must raise no alarm. `keepsFiles`: only the log and its head file are replaced.
 */
export type Case = Readonly<{ folders: ReadonlyArray<string> | 'whole'; from: Moment | 'nowhere'; keepsFiles?: true }>

/** These logs are rebuilt at the start, and are written in the background. */
const AUTOMATIC = ['audit', 'cloudtrail-events', 'key-uses', 'operator']
const DIFFERS = 4

type Copies = Readonly<Record<Moment, string>>

const copyFolder = (from: string, to: string): Promise<void> =>
  cp(from, to, { recursive: true, filter: (path) => !/(\.sock|[\\/]pid|instance\.json)$/.test(path) })

const makeCopies = async (t: ExecutionContext, teardown: (end: () => unknown) => void): Promise<Copies> => {
  const home = await makeHome({ teardown })
  const copies = { stopped: home.file('stopped'), running: home.file('running'), killed: home.data }
  const first = await upOnWarmHost({ teardown }, home)
  await useEveryService(t, home, first, 'first')
  await first.stop()
  await copyFolder(home.data, copies.stopped)

  const second = await up({ teardown }, home)
  await useEveryService(t, home, second, 'second')
  // Like a snapshot of the file system, the copy shows one moment.
  second.process.kill('SIGSTOP')
  await copyFolder(home.data, copies.running).finally(() => second.process.kill('SIGCONT'))
  await useEveryService(t, home, second, 'third')
  // The command also makes hsmlab write the records that wait in memory.
  t.is((await home.hsmlab('audit', 'verify')).status, 0)
  await second.kill()

  const heads = (await readdir(home.data, { recursive: true })).filter((path) => basename(path) === 'head')
  t.deepEqual(
    heads
      .map((path) => dirname(path))
      .filter((log) => !log.startsWith('hsm'))
      .toSorted(),
    SERVICE_LOGS.toSorted(),
  )
  return copies
}

const replace = async (home: Home, copies: Copies, folder: string, { from, keepsFiles }: Case): Promise<void> => {
  for (const path of keepsFiles === true ? [join(folder, 'log'), join(folder, 'head')] : [folder]) {
    await rm(join(home.data, path), { recursive: true })
    if (from !== 'nowhere') await copyFolder(join(copies[from], path), join(home.data, path))
  }
}

/** The names of the files of objects anywhere in the folder of S3. */
const objectFiles = async (data: string): Promise<ReadonlySet<string>> => {
  const entries = await readdir(join(data, 's3'), { recursive: true, withFileTypes: true })
  return new Set(entries.flatMap(({ name }) => (/^[\da-f]{18}$/.test(name) ? [name] : [])))
}

const reportedLogs = (status: InstanceStatus): ReadonlyArray<string> => {
  const { logProblems = [], logRepairs = [], callsLost = [], auditRepairs = [] } = status
  const logs = [
    ...[...logProblems, ...logRepairs].map(({ log }) => log),
    ...callsLost.map(() => 'cloudtrail-events'),
    ...auditRepairs.map(() => 'audit'),
  ]
  return [...new Set(logs)].toSorted()
}

const hasEqualHsms = ({ clusters }: InstanceStatus): boolean => {
  const hsms = clusters[0]?.hsms ?? []
  return hsms.length === 3 && hsms.every(({ state, keys }) => state === 'ACTIVE' && keys === hsms[0]?.keys)
}

const raisesNoAlarm = async (t: ExecutionContext, copy: string): Promise<void> => {
  const home = await makeHome(t)
  await copyFolder(copy, home.data)
  const stopped = await home.hsmlab('audit', 'verify')
  t.is(stopped.status, 0, stopped.text)
  await upOnWarmHost(t, home)
  t.deepEqual(reportedLogs(await home.status()), [])
}

const hsmsRecover = async (t: ExecutionContext, copies: Copies, each: Case): Promise<void> => {
  const home = await makeHome(t)
  await copyFolder(copies.killed, home.data)
  await replace(home, copies, ZONE_FOLDER, each)
  await upOnWarmHost(t, home)
  const status = await until(home.status, hasEqualHsms)
  t.is(status.clusters[0]?.hsms[0]?.keys, 2 * MOMENTS.length)
  t.deepEqual(reportedLogs(status), [])
  // A missing HSM is replaced, and the audit log has all its records.
  if (each.from === 'nowhere') return
  await until(
    () => home.hsmlab('audit', 'verify'),
    (verified) => verified.status === DIFFERS,
  )
}

const isNoticed = async (t: ExecutionContext, copies: Copies, logs: ReadonlyArray<string>, each: Case) => {
  const home = await makeHome(t)
  await copyFolder(copies.killed, home.data)
  for (const log of logs) await replace(home, copies, log, each)
  const filesBefore = each.from === 'nowhere' ? [] : await objectFiles(home.data)
  const cause = each.from === 'nowhere' ? /There is no log of/ : /is an older copy/
  const manual = logs.filter((log) => !AUTOMATIC.includes(log))

  const stopped = await home.hsmlab('audit', 'verify')
  t.is(stopped.status, DIFFERS, stopped.text)
  t.regex(stopped.text, cause)
  t.regex(stopped.text, /hsmlab (repair|up)/)

  const first = await up(t, home)
  const { output, errors } = first.said()
  for (const text of [output + errors, (await home.hsmlab('status')).text]) {
    t.regex(text, cause)
    for (const log of manual) t.true(text.includes(`hsmlab repair ${log} --stop`), text)
  }
  t.deepEqual(reportedLogs(await home.status()), logs.toSorted())
  const verified = await home.hsmlab('audit', 'verify')
  t.regex(verified.text, cause)
  // The HSMs still have every record of the audit log.
  if (logs.some((log) => log !== 'audit')) t.is(verified.status, DIFFERS, verified.text)
  await first.stop()

  const repaired = await home.hsmlab('repair', '--yes')
  t.is(repaired.status, 0, repaired.text)
  const second = await upOnWarmHost(t, home)
  // Without the controller's log there is no cluster.
  const hasCluster = each.from !== 'nowhere' || !logs.includes('controller')
  const status = await until(home.status, (now) => !hasCluster || hasEqualHsms(now))
  t.deepEqual(reportedLogs(status), logs.toSorted())
  t.deepEqual(status.logProblems?.filter(({ kind }) => kind === 'damaged') ?? [], [])
  for (const log of each.from === 'nowhere' ? [] : logs) {
    const [current, older] = [
      await valuesOf(join(copies.killed, log)),
      await valuesOf(join(copies[each.from as Moment], log)),
    ]
    const [lost, reported] = [current.length - older.length, reportedLoss(status, log).lost]
    // A batch that was being written at the kill was never acknowledged.
    if (AUTOMATIC.includes(log)) t.true(reported > 0 && reported <= lost, `${log}: ${reported} of ${lost}`)
    else t.is(reported, lost, log)
  }
  if (hasCluster) await useEveryService(t, home, second, 'afterwards')
  const filesAfter = await objectFiles(home.data)
  if (logs.includes('s3'))
    t.deepEqual(
      [...filesBefore].filter((name) => !filesAfter.has(name)),
      [],
    )
}

/** Declares a test for each case. The oracle is the number of records in each copy, which LevelDB reads without hsmlab. */
export const olderCopyMatrix = (test: TestFn, cases: ReadonlyArray<Case>): void => {
  const ends: Array<() => unknown> = []
  let copies: Copies
  test.before(async (t) => void (copies = await makeCopies(t, (end) => void ends.push(end))))
  test.after.always(async () => {
    for (const end of ends.toReversed()) await end()
  })
  for (const each of cases) {
    const { folders, from, keepsFiles } = each
    const how =
      from === 'nowhere' ? 'removed' : `copied from a ${from} instance${keepsFiles ? ', with newer files' : ''}`
    if (folders === 'whole')
      test.serial(`a whole data folder, ${how}, raises no alarm`, (t) => raisesNoAlarm(t, copies[from as Moment]))
    else if (folders.includes(ZONE_FOLDER))
      test.serial(`the HSMs of a zone, ${how}, recover from their peers`, (t) => hsmsRecover(t, copies, each))
    else
      test.serial(`${folders.join(' and ')}, ${how}: the loss is reported and can be accepted`, (t) =>
        isNoticed(t, copies, folders, each),
      )
  }

  test.serial(
    'an older log without a head copy sets the newer files aside, and a current log deletes strays',
    async (t) => {
      const home = await makeHome(t)
      await copyFolder(copies.killed, home.data)
      await replace(home, copies, 's3', { folders: ['s3'], from: 'stopped', keepsFiles: true })
      await rm(join(home.data, 'heads'), { recursive: true })
      const before = await objectFiles(home.data)
      for (let start = 0; start < 2; start++) await (await upOnWarmHost(t, home)).stop()
      t.deepEqual([...(await objectFiles(home.data))].toSorted(), [...before].toSorted())

      const unknown = join(home.data, 's3', 'objects.unknown')
      await cp(unknown, join(home.data, 's3', 'objects'), { recursive: true })
      await rm(unknown, { recursive: true })
      await (await upOnWarmHost(t, home)).stop()
      t.true((await objectFiles(home.data)).size <= before.size - 4, 'the objects of two runs are gone')
    },
  )
}
