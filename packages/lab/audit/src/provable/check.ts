import { existsSync, statSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readNamedFile } from '@hsmlab/adapter-node/local'
import { countText, type Json, parseJsonBytes, toBase64 } from '@hsmlab/base'
import { AuditRecord } from '@hsmlab/domain/hsm'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import {
  type Checkpoint,
  isConsistent,
  isIncluded,
  isProof,
  isSignedBy,
  leafHash,
  type NotedCheckpoint,
  parseCheckpoint,
  type ParsedProof,
  parseProof,
} from '@hsmlab/transparency-log'
import { HASHES } from '../hashes.ts'
import { checkFolder } from './check-folder.ts'
import type { CheckResult } from './check-result.ts'
import { BUNDLE_BYTES_MAX, checkBundle, isBundle } from './history-bundle.ts'
import { verifyEd25519 } from './log-key.ts'
import { afterResets, resetsBefore } from './reset-line.ts'
import { type TrustedKeys, trustedKeys } from './trusted-keys.ts'

const { sha256 } = HASHES.primitives

const NOT_COMPARED =
  'It was NOT COMPARED with the bundle. To rule out a rollback, ask for: hsmlab audit prove --since FILE'

/** `keysFrom` is set if the keys came from a file next to the checked files. That file could be forged together with them. */
export type CheckReport = Readonly<{ sound: boolean; checked: ReadonlyArray<CheckResult>; keysFrom?: string }>

type EvidenceFile =
  | Readonly<{ kind: 'folder'; path: string }>
  | Readonly<{ kind: 'checkpoint'; path: string; head: NotedCheckpoint }>
  | Readonly<{ kind: 'proof'; path: string; proof: ParsedProof }>
  | Readonly<{ kind: 'story'; path: string; source: string }>
  | Readonly<{ kind: 'unreadable'; path: string; why: string }>

/** Finds the log folders at `path`, which may hold one log or several. */
const logFolders = async (path: string): Promise<ReadonlyArray<string>> => {
  if (existsSync(join(path, 'checkpoint'))) return [path]
  const names = (await readdir(path)).sort()
  return names.map((name) => join(path, name)).filter((folder) => existsSync(join(folder, 'checkpoint')))
}

const readOne = async (path: string): Promise<ReadonlyArray<EvidenceFile>> => {
  if (existsSync(path) && statSync(path).isDirectory()) {
    const folders = await logFolders(path)
    if (folders.length === 0) return [{ kind: 'unreadable', path, why: 'has no checkpoint in it' }]
    return folders.map((folder) => ({ kind: 'folder', path: folder }))
  }
  const text = await readNamedFile(path, BUNDLE_BYTES_MAX)
  if (E.isLeft(text)) return [{ kind: 'unreadable', path, why: `cannot be checked: ${text.left}` }]
  if (isBundle(text.right)) return [{ kind: 'story', path, source: text.right }]
  const source = `${text.right.trimEnd()}\n`
  if (isProof(source)) {
    const proof = parseProof(source)
    if (E.isLeft(proof)) return [{ kind: 'unreadable', path, why: `is a damaged proof: ${proof.left}` }]
    return [{ kind: 'proof', path, proof: proof.right }]
  }
  const head = parseCheckpoint(source)
  if (E.isLeft(head)) return [{ kind: 'unreadable', path, why: `is neither a proof nor a checkpoint: ${head.left}` }]
  return [{ kind: 'checkpoint', path, head: head.right }]
}

/** Why the checkpoint is not trusted. `undefined` if the log's key has signed it. */
const unsigned = ({ keys }: TrustedKeys, { checkpoint: { origin }, note }: NotedCheckpoint): string | undefined => {
  const key = keys.get(origin)
  if (key === undefined) return `is of the log ${origin}, whose key was not given`
  return isSignedBy(sha256, verifyEd25519, note, key) ? undefined : `is not signed by ${origin}`
}

const isSameHead = (a: Checkpoint, b: Checkpoint): boolean => a.size === b.size && toBase64(a.root) === toBase64(b.root)

const headsOf = (heads: ReadonlyArray<NotedCheckpoint>, origin: string, size: number): ReadonlyArray<NotedCheckpoint> =>
  heads.filter(({ checkpoint }) => checkpoint.origin === origin && checkpoint.size === size)

const checkInclusion = (path: string, proof: Extract<ParsedProof, { kind: 'inclusion' }>): CheckResult => {
  const { index, hashes, extra, head } = proof
  if (extra === undefined) return { path, sound: false, message: 'has no record with it' }
  const { checkpoint } = head
  if (!isIncluded(sha256, leafHash(sha256, extra), index, checkpoint, hashes)) {
    return {
      path,
      sound: false,
      message: `does not prove its record: record ${index} of ${checkpoint.origin} is another`,
    }
  }
  const entry = parseJsonBytes(extra) as Json
  const record = AuditRecord.decode(entry)
  const message = `proves record ${index} of ${checkpoint.origin}, one of ${checkpoint.size}`
  return { path, sound: true, message, ...(E.isRight(record) ? { record: record.right } : { entry }) }
}

/** `heads`: signed checkpoints that were given with the proof. */
const checkGrowth = (
  path: string,
  { older, hashes, head }: Extract<ParsedProof, { kind: 'consistency' }>,
  heads: ReadonlyArray<NotedCheckpoint>,
): CheckResult => {
  const { checkpoint } = head
  const { origin, size } = checkpoint
  const before = headsOf(heads, origin, older)
  if (before.length === 0) {
    const message = `needs the older checkpoint: name the file with that of ${countText(older, 'record')} of ${origin}, too`
    return { path, sound: false, message }
  }
  if (before.some((each) => isConsistent(sha256, each.checkpoint, checkpoint, hashes))) {
    return {
      path,
      sound: true,
      message: `proves that ${origin} has only grown, from ${countText(older, 'record')} to ${size}`,
    }
  }
  const isReset = before.every((each) => resetsBefore(each) !== resetsBefore(head))
  const why = isReset ? ': a reset lies between the two checkpoints' : ''
  return {
    path,
    sound: false,
    message: `does not prove that ${origin} has only grown since ${countText(older, 'record')}${why}`,
  }
}

/** Two checkpoints of one size may differ only if a reset lies between them. */
const checkHead = (path: string, head: NotedCheckpoint, heads: ReadonlyArray<NotedCheckpoint>): CheckResult => {
  const { origin, size } = head.checkpoint
  const twins = headsOf(heads, origin, size).filter(({ checkpoint }) => !isSameHead(checkpoint, head.checkpoint))
  if (twins.some((twin) => resetsBefore(twin) === resetsBefore(head))) {
    const message = `contradicts another checkpoint of ${countText(size, 'record')}: the log was signed twice`
    return { path, sound: false, message }
  }
  const differs =
    twins.length === 0 ? '' : '. Another checkpoint of that size has other records: a reset lies between them'
  return { path, sound: true, message: `is signed by ${origin}: ${countText(size, 'record')}${differs}` }
}

const check = async (
  read: EvidenceFile,
  keys: TrustedKeys,
  heads: ReadonlyArray<NotedCheckpoint>,
): Promise<CheckResult> => {
  const { path } = read
  if (read.kind === 'unreadable') return { path, sound: false, message: read.why }
  if (read.kind === 'story')
    return checkBundle(path, read.source, keys.keys.size === 0 ? undefined : [...keys.keys.values()])
  if (read.kind === 'folder') return checkFolder(path, (head) => unsigned(keys, head))
  const head = read.kind === 'proof' ? read.proof.head : read.head
  const why = unsigned(keys, head)
  if (why !== undefined) return { path, sound: false, message: why }
  if (read.kind === 'checkpoint') return afterResets(checkHead(path, head, heads), head)
  const { proof } = read
  return afterResets(proof.kind === 'inclusion' ? checkInclusion(path, proof) : checkGrowth(path, proof, heads), head)
}

/** Checks checkpoints, proofs, key histories and log folders offline. `key` is a log's key or a file of keys. */
export const checkProofs = async (paths: ReadonlyArray<string>, key: string | undefined): AsyncResult<CheckReport> => {
  const read = (await Promise.all(paths.map(readOne))).flat()
  // A key history bundle contains its own key.
  const needKeys = key !== undefined || read.some(({ kind }) => kind !== 'story' && kind !== 'unreadable')
  const keys = needKeys ? await trustedKeys(key, paths) : E.right<Problem, TrustedKeys>({ keys: new Map() })
  if (E.isLeft(keys)) return keys
  const heads = read.flatMap((one) =>
    one.kind === 'checkpoint' && unsigned(keys.right, one.head) === undefined ? [one.head] : [],
  )
  const checked: CheckResult[] = []
  const hasBundle = read.some(({ kind }) => kind === 'story')
  for (const one of read) {
    const result = await check(one, keys.right, heads)
    const isUncompared = hasBundle && one.kind === 'checkpoint' && result.sound
    checked.push(isUncompared ? { ...result, message: `${result.message}. ${NOT_COMPARED}` } : result)
  }
  const { foundIn } = keys.right
  return E.right({ sound: checked.every(({ sound }) => sound), checked, ...(foundIn && { keysFrom: foundIn }) })
}
