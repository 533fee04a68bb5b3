import { ciphertextsIn, type Resource } from '@hsmlab/audit'
import type { ProgramCall } from '@hsmlab/operator-api'
import { hasEffect } from '../plan/failure-modes.ts'
import { type Changes, changesOf, nameKey } from './changes.ts'

/** Relates the recorded calls of a run to its resources. A call names its S3 object, and has a fingerprint of the ciphertext that it decrypts. */
export type Reads = Readonly<{
  /** Whether a resource of the starting state was destroyed although its download or its decryption had failed. */
  isDestroyedUnread: (resource: Resource) => boolean
  /** The same for an object that the run itself had stored. */
  isOwnOverwrittenUnread: (resource: Resource) => boolean
  /** Whether an object was downloaded before its first write. */
  isDownloadedFirst: (resource: Resource) => boolean
  /** Whether an object was written without a download, after a test of its existence had failed. */
  isTakenForMissing: (resource: Resource) => boolean
  /** Whether a read failed before the last write of this name, and was not repeated after it. A loop that retries both does repeat it. */
  followsFailedRead: (resource: Resource) => boolean
  /** Whether the last call for an object is a read. */
  isReadLast: (resource: Resource) => boolean
  /** Whether the call that a race held has overwritten an object that its copy had read before. */
  isWrittenFromOldRead: (resource: Resource) => boolean
}>

type Calls = ReadonlyArray<ProgramCall>

const hasFailed = ({ struck, result }: ProgramCall): boolean => struck === true && result !== 'OK'
export const isDownload = ({ name }: ProgramCall): boolean => name === 's3:GetObject'
const isWrite = ({ name, result }: ProgramCall): boolean =>
  result === 'OK' && /^s3:(?:(?:Put|Copy|Delete)Object|CompleteMultipartUpload)$/.test(name)

/** The fingerprints of the ciphertexts in a resource that the calls have decrypted. */
export const decryptedIn = (calls: Calls, { bytes }: Resource): ReadonlyArray<string> =>
  ciphertextsIn(bytes, [...new Set(calls.flatMap(({ ciphertext, result }) => (result === 'OK' && ciphertext) || []))])

/** The ciphertexts that a fault has kept from being decrypted, each with the download that preceded the first attempt. */
const undecryptedIn = (calls: Calls): ReadonlyMap<string, ProgramCall | undefined> => {
  const undecrypted = new Map<string, ProgramCall | undefined>()
  let download: ProgramCall | undefined
  for (const call of calls) {
    const { ciphertext, result } = call
    if (isDownload(call)) download = call
    if (ciphertext === undefined) continue
    if (result === 'OK') undecrypted.delete(ciphertext)
    else if (hasFailed(call)) undecrypted.set(ciphertext, download)
  }
  return undecrypted
}

export const readsInStretch = (calls: Calls, run: Changes): Reads => {
  const byObject = Map.groupBy(calls, ({ object = '' }) => object)
  const callsFor = ({ kind, name }: Resource): Calls => (kind === 'S3 object' ? (byObject.get(name) ?? []) : [])
  const transfersOf = (resource: Resource): Calls =>
    callsFor(resource).filter((call) => isDownload(call) || isWrite(call))
  const notIn = (resources: ReadonlyArray<Resource>, fingerprints: ReadonlyArray<string>): ReadonlyArray<string> => {
    const found = new Set(resources.flatMap(({ bytes }) => ciphertextsIn(bytes, fingerprints)))
    return fingerprints.filter((each) => !found.has(each))
  }
  const undecrypted = undecryptedIn(calls)
  const candidates = run.removed.length + run.overwritten.length === 0 ? [] : [...undecrypted.keys()]
  const vanished = notIn(
    run.stretches.flatMap(({ end }) => end.present),
    candidates,
  )
  // The content of an object that came and went is unknown. A ciphertext from nowhere else is taken to be from the last download.
  const useless = new Set(notIn(run.removed, vanished).map((each) => undecrypted.get(each)))
  const versions = Map.groupBy([...run.created, ...run.temporary], nameKey)
  const firstTransferOf = (resource: Resource): ProgramCall | undefined =>
    transfersOf(resource).find(({ result }) => result === 'OK')
  const listings = calls.filter(({ name }) => name.startsWith('s3:ListObjects'))
  return {
    isDownloadedFirst: (resource) => [firstTransferOf(resource) ?? []].flat().some(isDownload),
    isTakenForMissing: (resource) => {
      const first = firstTransferOf(resource)
      if (first === undefined || !isWrite(first)) return false
      const tests = [callsFor(resource).filter(({ name }) => name === 's3:HeadObject'), listings]
      return tests.flatMap((alike) => alike.findLast(({ atMicros }) => atMicros < first.atMicros) ?? []).some(hasFailed)
    },
    isDestroyedUnread: (resource) => {
      const transfers = transfersOf(resource)
      const lastRead = transfers[transfers.findIndex(isWrite) - 1]
      return (lastRead !== undefined && hasFailed(lastRead)) || ciphertextsIn(resource.bytes, vanished).length > 0
    },
    isOwnOverwrittenUnread: (resource) => {
      const transfers = transfersOf(resource)
      const later = transfers.slice(transfers.findIndex(isWrite))
      return later.some((call, index) => {
        const next = later[index + 1]
        return (hasFailed(call) || useless.has(call)) && next !== undefined && isWrite(next)
      })
    },
    followsFailedRead: (resource) => {
      const times = (versions.get(nameKey(resource)) ?? []).map(({ createdAt = 0 }) => createdAt)
      const writtenAt = callsFor(resource).findLast(isWrite)?.atMicros ?? Math.max(...times)
      const reads = calls.filter((call) => !hasEffect(call) && (call.object ?? resource.name) === resource.name)
      const failed = reads.find(hasFailed)
      return failed !== undefined && reads.every(({ name, atMicros }) => name !== failed.name || atMicros < writtenAt)
    },
    isReadLast: (resource) =>
      callsFor(resource)
        .slice(-1)
        .some((call) => !hasEffect(call)),
    isWrittenFromOldRead: (resource) => {
      const transfers = transfersOf(resource)
      const before = transfers[transfers.findIndex((call) => call.struck === true && isWrite(call)) - 1]
      return before !== undefined && isDownload(before)
    },
  }
}

/** A reset separates a read from a later write, so each question goes to the stretches that have destroyed something of that name. */
export const readsOf = (calls: Calls, run: Changes): Reads => {
  if (run.stretches.length === 1) return readsInStretch(calls, run)
  const parts = run.stretches.map((stretch, index) => {
    const changes = changesOf([stretch])
    const own = calls.slice(run.stretches[index - 1]?.callsAtEnd, stretch.callsAtEnd)
    return {
      reads: readsInStretch(own, changes),
      names: new Set([...changes.removed, ...changes.temporary].map(nameKey)),
    }
  })
  const inAny =
    (question: keyof Reads) =>
    (resource: Resource): boolean =>
      parts.some(({ reads, names }) => names.has(nameKey(resource)) && reads[question](resource))
  return {
    isDestroyedUnread: inAny('isDestroyedUnread'),
    isOwnOverwrittenUnread: inAny('isOwnOverwrittenUnread'),
    followsFailedRead: inAny('followsFailedRead'),
    isDownloadedFirst: inAny('isDownloadedFirst'),
    isTakenForMissing: inAny('isTakenForMissing'),
    isReadLast: inAny('isReadLast'),
    isWrittenFromOldRead: inAny('isWrittenFromOldRead'),
  }
}
