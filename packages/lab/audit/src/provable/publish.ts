import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { mkdir, readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, readFileIfAny, readResetRecord, tryFile, writeWholeFile } from '@hsmlab/adapter-node/local'
import { toBase64 } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import type { AuditFinding } from '@hsmlab/domain/hsm'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import {
  checkpointText,
  entryBundler,
  hashTilesSince,
  isSignedBy,
  type LogFile,
  merkleTree,
  type MerkleTree,
  type NoteKey,
  noteText,
  parseCheckpoint,
  signNote,
  verifierKey,
} from '@hsmlab/transparency-log'
import { HASHES } from '../hashes.ts'
import { isProvableLog } from '../keys/reference.ts'
import { newestCheckpointSize } from '../records/checkpoint-sizes.ts'
import { type LogKey, verifyEd25519 } from './log-key.ts'
import type { ProvableLog } from './provable-logs.ts'
import { resetLines, resetsBefore } from './reset-line.ts'

const { sha256 } = HASHES.primitives

/** A log with a signed checkpoint over all its intact records. */
export type PublishedLog = Readonly<{
  name: string
  folder: string
  records: number
  /** The signed note. */
  checkpoint: string
  /** The public key that verifies the checkpoint. */
  key: string
  findings: ReadonlyArray<AuditFinding>
  tree: MerkleTree
  /** The requested entries, by index. */
  entries: ReadonlyMap<number, Uint8Array>
}>

/** The log's unique name (C2SP, "Transparency Log Checkpoints"). */
export const originOf = (name: string): string => `hsmlab/${name}`

/** The log that has this origin. */
export const logOfOrigin = (origin: string): string | undefined => {
  const name = origin.replace(/^hsmlab\//, '')
  return isProvableLog(name) ? name : undefined
}

/** The folder that holds the provable logs of a data folder. */
export const provableFolder = (dataDirectory: string): string => instancePaths(dataDirectory).provableLogs

const FILE_MODE = 0o644

/** Writes synchronously, because it is called while a log is streamed. */
const writeTile = (folder: string, { path, content }: LogFile): void => {
  const file = join(folder, path)
  const draft = `${file}.${process.pid}`
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(draft, content, { mode: FILE_MODE, flush: true })
  renameSync(draft, file)
}

/** The number of records in an earlier checkpoint, or 0 if there is none. Fails if a new checkpoint would contradict it. */
const sizeOf = (text: string | undefined, tree: MerkleTree, key: NoteKey, resets: number): E.Either<string, number> => {
  if (text === undefined) return E.right(0)
  const last = parseCheckpoint(text)
  if (E.isLeft(last)) return E.left(`its last checkpoint is damaged: ${last.left}`)
  const { checkpoint, note } = last.right
  if (!isSignedBy(sha256, verifyEd25519, note, key)) return E.left('its last checkpoint has another signature')
  if (resetsBefore(last.right) > resets) return E.left('its last checkpoint follows a reset that resets.json lacks')
  if (checkpoint.size > tree.size) {
    return E.left(`it has ${tree.size} intact records, and its last checkpoint has ${checkpoint.size}`)
  }
  const isSame = toBase64(tree.rootAt(checkpoint.size)) === toBase64(checkpoint.root)
  return isSame ? E.right(checkpoint.size) : E.left('its records are not those of its last checkpoint')
}

/** `exported`: the last checkpoint that was exported with its tiles. `signed`: the newest one. */
type Earlier = Readonly<{ exported?: string | undefined; signed?: string | undefined }>

/** The earlier checkpoints by log name, or the reason why they are unreadable. */
export type EarlierCheckpoints = ReadonlyMap<string, E.Either<string, Earlier>>

const unwritten = (message: string): Problem => ({ code: 'CheckpointUnwritten', message })

const unwritable = (folder: string): string => `The log in ${folder} cannot be written`

const checkpointsIn = async (folder: string): Promise<Earlier> => {
  const newest = await newestCheckpointSize(folder)
  const read = (name: string): Promise<string | undefined> => readFileIfAny(join(folder, name))
  return { exported: await read('checkpoint'), signed: await read(`checkpoint.${newest}`) }
}

/** Call this before the logs are cut. Otherwise a concurrent command could sign more records than the cut has, which looks like a loss. */
export const earlierCheckpoints = async (root: string): AsyncResult<EarlierCheckpoints> => {
  const names = await tryFile(unwritable(root), async () => (existsSync(root) ? readdir(root) : []))
  if (E.isLeft(names)) return E.left(unwritten(names.left))
  const earlier = new Map<string, E.Either<string, Earlier>>()
  for (const name of names.right.filter(isProvableLog)) {
    const folder = join(root, name)
    earlier.set(name, await tryFile(unwritable(folder), () => checkpointsIn(folder)))
  }
  return E.right(earlier)
}

/** Whether a concurrent command has exported a checkpoint of more than `size` records. */
const isOvertaken = async (folder: string, size: number): Promise<boolean> => {
  const exported = parseCheckpoint((await readFileIfAny(join(folder, 'checkpoint'))) ?? '')
  return E.isRight(exported) && exported.right.checkpoint.size > size
}

const writeTiles = async (folder: string, log: ProvableLog, tree: MerkleTree, before: number): Promise<void> => {
  const bundler = entryBundler(tree.size, before)
  let failure: Readonly<{ cause: unknown }> | undefined
  const read = await log.read((entry, index) => {
    const bundle = failure === undefined ? bundler(entry, index) : undefined
    try {
      if (bundle !== undefined) writeTile(folder, bundle)
    } catch (cause) {
      failure = { cause }
    }
  })
  if (failure !== undefined) throw failure.cause
  if (E.isLeft(read)) throw new Error(read.left.message)
  for (const tile of hashTilesSince(tree, before)) writeTile(folder, tile)
}

/** The number of resets of a data folder. */
export const resetCount = async (dataDirectory: string): AsyncResult<number> => {
  const record = await readResetRecord(dataDirectory)
  return E.isLeft(record) ? record : E.right(record.right?.resets.count ?? 0)
}

/** `wanted`: the entries to keep. `exportsAll`: writes the entries of any log as tiles; otherwise only those of an HSM. */
export type PublishOptions = Readonly<{
  /** The folder that receives the files. `undefined`: the checkpoint is only returned. */
  target: string | undefined
  /** The checkpoints in the data folder. */
  checkpoints: EarlierCheckpoints
  /** The checkpoints in `target`, if that is another folder. */
  inTarget?: EarlierCheckpoints
  /** The number of resets before `checkpoints` and the logs were read. */
  resets: number
  wanted?: ReadonlySet<number> | undefined
  exportsAll?: boolean
}>

/** Signs a checkpoint of the log, unless it would contradict the last one. Memory: 64 bytes for each record. */
export const publish = async (
  dataDirectory: string,
  { sign, publicKey }: LogKey,
  log: ProvableLog,
  { target, checkpoints, inTarget = checkpoints, resets, wanted, exportsAll = false }: PublishOptions,
): AsyncResult<PublishedLog> => {
  const { name, findings } = log
  const folder = join(target ?? provableFolder(dataDirectory), name)
  const key = { name: originOf(name), publicKey }
  const own = checkpoints.get(name) ?? E.right<string, Earlier>({})
  if (E.isLeft(own)) return E.left(unwritten(own.left))
  const earlier = inTarget.get(name) ?? E.right<string, Earlier>({})
  if (E.isLeft(earlier)) return E.left(unwritten(earlier.left))
  const { exported, signed } = earlier.right

  const tree = merkleTree(sha256)
  const entries = new Map<number, Uint8Array>()
  const read = await log.read((entry, index) => {
    tree.append(entry)
    if (wanted?.has(index) === true) entries.set(index, Uint8Array.from(entry))
  })
  if (E.isLeft(read)) return read
  const resetsNow = await resetCount(dataDirectory)
  if (E.isLeft(resetsNow)) return resetsNow
  if (resetsNow.right !== resets)
    return E.left(unwritten(`hsmlab was reset while ${name} was read. Repeat the command.`))
  const continued = (last: Earlier) =>
    E.chain(() => sizeOf(last.exported, tree, key, resets))(sizeOf(last.signed, tree, key, resets))
  const fromOwnFolder = continued(own.right)
  const before = E.isLeft(fromOwnFolder) || inTarget === checkpoints ? fromOwnFolder : continued(earlier.right)
  if (E.isLeft(before)) {
    const fix = E.isLeft(fromOwnFolder)
      ? `If a repair has changed the log, keep ${join(provableFolder(dataDirectory), name)} as evidence, and move it away to sign anew.`
      : `That checkpoint is in ${folder}. Name another folder with --out.`
    return E.left({ code: 'CheckpointRefused', message: `No checkpoint for ${name}: ${before.left}. ${fix}` })
  }

  const text = checkpointText({ origin: key.name, size: tree.size, root: tree.rootAt(tree.size) }, resetLines(resets))
  const checkpoint = noteText(signNote(sha256, text, key, sign))
  const written = await tryFile(unwritable(folder), async () => {
    if (target === undefined) return
    await mkdir(folder, { recursive: true })
    if (checkpoint !== signed) await writeWholeFile(join(folder, `checkpoint.${tree.size}`), checkpoint, FILE_MODE)
    if (checkpoint === exported || !(exportsAll || HsmIdCodec.is(name))) return
    await writeTiles(folder, log, tree, before.right)
    if (await isOvertaken(folder, tree.size)) return
    // A concurrent reader of the folder finds every entry that the checkpoint covers.
    await writeWholeFile(join(folder, 'checkpoint'), checkpoint, FILE_MODE)
  })
  if (E.isLeft(written)) return E.left(unwritten(written.left))
  return E.right({
    name,
    folder,
    records: tree.size,
    checkpoint,
    findings,
    tree,
    entries,
    key: verifierKey(sha256, key),
  })
}

/** Adds the keys of these logs to the file `keys`. */
export const publishKeys = async (
  folder: string,
  { publicKey }: LogKey,
  names: ReadonlyArray<string>,
): AsyncResult<void> => {
  const path = join(folder, 'keys')
  const written = await tryFile(unwritable(folder), async () => {
    const present = (await readFileIfAny(path)) ?? ''
    const known = present.split('\n').flatMap((line) => logOfOrigin(line.split('+')[0] ?? '') ?? [])
    const lines = [...new Set([...known, ...names])].map((name) =>
      verifierKey(sha256, { name: originOf(name), publicKey }),
    )
    const text = `${lines.join('\n')}\n`
    await mkdir(folder, { recursive: true })
    if (text !== present) await writeWholeFile(path, text, FILE_MODE)
  })
  return E.mapLeft(unwritten)(written)
}
