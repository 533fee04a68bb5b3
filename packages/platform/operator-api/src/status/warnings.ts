import * as t from 'io-ts'
import { groupedCountText } from '@hsmlab/base'
import {
  backupTooLargeText,
  DELETED_KEYS_HINT,
  type HsmDescription,
  limitSharesOf,
  replaceHsmHint,
} from '@hsmlab/protocol'
import { fileReserveOf, isOutOfFiles, OPEN_FILES_FIX, type OpenFiles } from './open-files.ts'

/** The size of a data folder, and the free and total bytes and inodes of its file system. A value that could not be measured is missing. */
export const DiskUsage = t.exact(
  t.partial({
    folderBytes: t.number,
    freeBytes: t.number,
    totalBytes: t.number,
    freeInodes: t.number,
    totalInodes: t.number,
  }),
)
export type DiskUsage = t.TypeOf<typeof DiskUsage>

/** The kinds of warnings, with their causes. */
export const WARNING_KINDS = {
  disk: 'The disk of a data folder is nearly full, because the history only grows. On a full disk, HSMs stop and hsmlab cannot start.',
  inodes: 'The disk has few free inodes. Each file and S3 object takes one.',
  'open-files': 'A process is near its limit of open files, at which it refuses new connections. Raise "ulimit -n".',
  'key-handles':
    'An HSM creates at most 16.7 million keys, including session keys, and then returns CKR_DEVICE_MEMORY. "hsmlab chaos replace-hsm" keeps its token keys.',
  'deleted-keys':
    'A backup of 128 MiB has room for about 775,000 deleted token keys. Without backups, HSMs cannot be added, replaced or deleted.',
  'rolled-back': 'An HSM runs on an older copy of its folder, so its audit records are not collected.',
  'log-removed':
    'The folder of an open log was removed or moved. Its data is lost at the next stop, and "hsmlab save" cannot save it.',
}

/** A limit that is near or reached, or another problem that stops no call yet. `subject` is a service, an HSM or a cluster. `summary` has a few words, and `text` whole sentences. */
const LimitWarning = t.strict({
  kind: t.keyof(WARNING_KINDS),
  subject: t.string,
  summary: t.string,
  text: t.string,
  fix: t.string,
})
type LimitWarning = t.TypeOf<typeof LimitWarning>

/** The disk of the operator's data folder, or of a `service` with its own folder. */
const FolderUsage = t.exact(t.partial({ service: t.string, ...DiskUsage.type.props }))
type FolderUsage = t.TypeOf<typeof FolderUsage>

/** Members of the status. A temporary instance has no `disks`, and `warnings` is missing if there are none. */
export const LIMIT_MEMBERS = { disks: t.readonlyArray(FolderUsage), warnings: t.readonlyArray(LimitWarning) }

const WARNING_SHARE = 0.8
/** A large disk has room for a long time when it is 80 % full. */
const LOW_BYTES_MAX = 1e9
/** A start rewrites the newest records of each log, which take up to 4 MB, and sets some space aside. */
export const START_BYTES = 32e6
/** Each file takes an inode. A start creates the files of about twenty logs. */
export const START_INODES = 500
const LOW_INODES_MAX = 10_000

export const INODES_HINT =
  'Delete files outside the data folder, or S3 objects, or move the whole folder to another disk while hsmlab is stopped. df -i shows the inodes.'
export const DISK_HINT =
  'Make room outside the data folder, or move the whole folder to a larger disk while hsmlab is stopped.'
const STOP_HINT = 'Free some space before you stop it, or counts of key uses and CloudTrail events may be lost.'

/** `640 kB`, `4.8 MB`, `120 GB`. */
export const bytesText = (bytes: number): string => {
  const rounded = Number(bytes.toPrecision(2))
  const power = [12, 9, 6].find((each) => rounded >= 10 ** each) ?? 3
  return `${rounded / 10 ** power} ${'kMGT'[power / 3 - 1]}B`
}

/** One line on the folders that were measured. A service that does not answer has reported none. */
export const diskText = (disks: ReadonlyArray<DiskUsage>): string => {
  const sizes = disks.flatMap(({ folderBytes }) => folderBytes ?? [])
  const frees = disks.flatMap(({ freeBytes }) => freeBytes ?? [])
  const [by, on] =
    disks.length === 1 ? ['', ''] : [` by ${groupedCountText(sizes.length, 'measured folder')}`, ' on the fullest disk']
  const used =
    sizes.length === 0 ? 'size not measured' : `${bytesText(sizes.reduce((sum, bytes) => sum + bytes))} used${by}`
  const free = frees.length < disks.length ? 'free space not measured' : `${bytesText(Math.min(...frees))} free${on}`
  return `Disk: ${used}, ${free}`
}

/** `undefined`: the free space could not be measured. */
export const isDiskLow = ({ freeBytes, totalBytes = 0 }: DiskUsage): boolean | undefined =>
  freeBytes === undefined
    ? undefined
    : freeBytes < Math.max(Math.min(totalBytes - totalBytes * WARNING_SHARE, LOW_BYTES_MAX), START_BYTES)

/** Volumes are often on the same disk, so they share one warning. */
const diskWarnings = (disks: ReadonlyArray<FolderUsage>): ReadonlyArray<LimitWarning> => {
  const low = disks.filter(isDiskLow)
  if (low.length === 0) return []
  const freeBytes = Math.min(...low.flatMap((disk) => disk.freeBytes ?? []))
  const state = freeBytes === 0 ? 'is full' : `has only ${bytesText(freeBytes)} free`
  const subject = low.map(({ service = 'operator' }) => service).join(', ')
  const text = `The disk of ${disks.length === 1 ? 'the data folder' : subject} ${state}. On a full disk, HSMs stop and hsmlab cannot start.`
  const fix =
    disks.length === 1
      ? `${DISK_HINT} ${STOP_HINT}`
      : 'Make room on that disk, or enlarge it. Do not delete files of hsmlab.'
  return [{ kind: 'disk', subject, summary: `The disk ${state}`, text, fix }]
}

const areInodesLow = ({ freeInodes = Infinity, totalInodes = 0 }: DiskUsage): boolean =>
  freeInodes < Math.max(Math.min(totalInodes - totalInodes * WARNING_SHARE, LOW_INODES_MAX), START_INODES)

const inodeWarnings = (disks: ReadonlyArray<FolderUsage>): ReadonlyArray<LimitWarning> => {
  const low = disks.filter(areInodesLow)
  if (low.length === 0) return []
  const free = Math.min(...low.flatMap(({ freeInodes }) => freeInodes ?? []))
  const state = free === 0 ? 'has no free inodes' : `has only ${groupedCountText(free, 'free inode')}`
  const subject = low.map(({ service = 'operator' }) => service).join(', ')
  const text = `The disk of ${disks.length === 1 ? 'the data folder' : subject} ${state}. Without inodes, no file can be created, as on a full disk.`
  return [{ kind: 'inodes', subject, summary: `The disk ${state}`, text, fix: INODES_HINT }]
}

/** Warns of a process that will soon refuse connections. The refusal itself is an outage. */
export const openFileWarnings = (subject: string, files: OpenFiles): ReadonlyArray<LimitWarning> => {
  if ('isExhausted' in files || isOutOfFiles(files) || files.open < files.limit * WARNING_SHARE) return []
  const summary = `${subject} has ${files.open} open files, and a limit of ${files.limit}`
  const text = `${summary}. It refuses new connections at ${files.limit - fileReserveOf(files)}.`
  return [{ kind: 'open-files', subject, summary, text, fix: OPEN_FILES_FIX }]
}

/** `folders`: the paths in the data folder of the logs that the process `subject` has open, and that are gone. */
export const removedLogWarnings = (subject: string, folders: ReadonlyArray<string>): ReadonlyArray<LimitWarning> => {
  if (folders.length === 0) return []
  const summary = `The files of open logs are gone: ${folders.join(', ')}`
  const text = `${summary}. Calls may still succeed, but the data of these logs, and every new change, is lost when ${subject} stops.`
  const fix =
    'If you have moved the folders, move them back. Otherwise, download the data that you need now.\nThen start from a saved state, or restart hsmlab and repair the logs that it reports.'
  return [{ kind: 'log-removed', subject, summary, text, fix }]
}

const percentText = (share: number): string => `${Math.floor(share * 100)} %`

const hsmWarnings = (hsm: HsmDescription): ReadonlyArray<LimitWarning> => {
  const { hsmId, clusterId = hsmId, deletedKeys = 0, isBackupTooLarge } = hsm
  const { 'key-handles': handles = 0, 'deleted-keys': backup = 0 } = limitSharesOf(hsm)
  const ofHandles: LimitWarning = {
    kind: 'key-handles',
    subject: hsmId,
    summary: `${hsmId} has used ${percentText(handles)} of its key handles`,
    text: `${hsmId} has used ${percentText(handles)} of its key handles. Without handles, it creates no token keys or session keys.`,
    fix: replaceHsmHint(hsmId),
  }
  const ofBackup: LimitWarning = {
    kind: 'deleted-keys',
    subject: clusterId,
    summary: 'Deleted keys fill the backups',
    text: isBackupTooLarge
      ? `${backupTooLargeText(deletedKeys)} ${clusterId} cannot be backed up, and cannot add, replace or delete HSMs.`
      : `${clusterId} has ${groupedCountText(deletedKeys, 'deleted key')}, which take about ${percentText(backup)} of their room in a backup. Without backups, it cannot add, replace or delete HSMs.`,
    fix: DELETED_KEYS_HINT,
  }
  return [...(handles >= WARNING_SHARE ? [ofHandles] : []), ...(backup >= WARNING_SHARE ? [ofBackup] : [])]
}

const rollbackWarning = (hsmId: string): LimitWarning => ({
  kind: 'rolled-back',
  subject: hsmId,
  summary: `The audit records of ${hsmId} are not collected`,
  text: `The storage of ${hsmId} was rolled back or replaced, so the audit sink no longer collects its records.`,
  fix: replaceHsmHint(hsmId),
})

/** The warnings for the measured disks and the running HSMs. A cluster gets one warning, from an HSM that has refused a backup if any has. */
export const warningsOf = (
  disks: ReadonlyArray<FolderUsage>,
  hsms: ReadonlyArray<HsmDescription>,
  forked: ReadonlyArray<string> = [],
): ReadonlyArray<LimitWarning> => {
  const ofHsms = [...hsms, ...hsms.filter(({ isBackupTooLarge }) => isBackupTooLarge)].flatMap(hsmWarnings)
  const ofForks = hsms.flatMap(({ hsmId }) => (forked.includes(hsmId) ? rollbackWarning(hsmId) : []))
  return [
    ...diskWarnings(disks),
    ...inodeWarnings(disks),
    ...new Map(ofHsms.map((warning) => [warning.subject, warning])).values(),
    ...ofForks,
  ]
}
