import { mkdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, readFileIfAny, tryFile, writeWholeFile } from '@hsmlab/adapter-node/local'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import type { AuditFinding } from '@hsmlab/domain/hsm'
import { toBase64 } from '@hsmlab/event-sourcing'
import {
  checkpointText,
  isSignedBy,
  type MerkleTree,
  merkleTree,
  type NoteKey,
  noteText,
  parseCheckpoint,
  signNote,
  tilesSince,
  verifierKey,
} from '@hsmlab/transparency-log'
import { keptAudit } from '../audit/kept-audit.ts'
import { HASHES } from '../hashes.ts'
import type { Answer, Problem } from '../problem.ts'
import { type LogKey, logKey, verifyEd25519 } from './log-key.ts'
import { type SoundLog, soundLogs } from './sound-log.ts'

const { sha256 } = HASHES.primitives

/** The log of one HSM, with a signed checkpoint over all its sound records. */
export type PublishedLog = Readonly<{
  hsmId: HsmId
  folder: string
  records: number
  /** The signed note. */
  checkpoint: string
  /** By which others verify it. */
  key: string
  findings: ReadonlyArray<AuditFinding>
  tree: MerkleTree
  entries: ReadonlyArray<Uint8Array>
}>

/** The log's unique name (C2SP, "Transparency Log Checkpoints"). */
const originOf = (hsmId: HsmId): string => `hsmlab/${hsmId}`

/** The HSM whose log has this name. */
export const hsmOfOrigin = (origin: string): HsmId | undefined => {
  const hsmId = HsmIdCodec.decode(origin.replace(/^hsmlab\//, ''))
  return E.isRight(hsmId) ? hsmId.right : undefined
}

const FILE_MODE = 0o644

const write = async (folder: string, path: string, content: string | Uint8Array): Promise<void> => {
  const file = join(folder, path)
  await mkdir(dirname(file), { recursive: true })
  await writeWholeFile(file, content, FILE_MODE)
}

/**
 * How many records the last checkpoint has; 0 without one. Left: why none may be signed after it. A log never signs what
 * contradicts an earlier checkpoint.
 */
const lastSize = (text: string | undefined, tree: MerkleTree, key: NoteKey): E.Either<string, number> => {
  if (text === undefined) return E.right(0)
  const last = parseCheckpoint(text)
  if (E.isLeft(last)) return E.left(`its last checkpoint is damaged: ${last.left}`)
  const { checkpoint, note } = last.right
  if (!isSignedBy(sha256, verifyEd25519, note, key)) return E.left('its last checkpoint has another signature')
  if (checkpoint.size > tree.size) {
    return E.left(`it has ${tree.size} sound records, and its last checkpoint has ${checkpoint.size}`)
  }
  const isSame = toBase64(tree.rootAt(checkpoint.size)) === toBase64(checkpoint.root)
  return isSame ? E.right(checkpoint.size) : E.left('its records are not those of its last checkpoint')
}

const publish = async (folder: string, { sign, publicKey }: LogKey, log: SoundLog): Answer<PublishedLog> => {
  const { hsmId, entries, findings } = log
  const key = { name: originOf(hsmId), publicKey }
  const tree = merkleTree(sha256, entries)
  const refuse = (message: string): E.Either<Problem, never> =>
    E.left({ code: 'CheckpointRefused', message: `No checkpoint for ${hsmId}: ${message}` })
  const done = await tryFile(`The log in ${folder} cannot be written`, async () => {
    const present = await readFileIfAny(join(folder, 'checkpoint'))
    const before = lastSize(present, tree, key)
    if (E.isLeft(before)) return before
    if (present !== undefined && before.right === tree.size) return E.right(present)
    const text = checkpointText({ origin: key.name, size: tree.size, root: tree.rootAt(tree.size) })
    const checkpoint = noteText(signNote(sha256, text, key, sign))
    for (const { path, content } of tilesSince(tree, entries, before.right)) await write(folder, path, content)
    await write(folder, `checkpoint.${tree.size}`, checkpoint)
    // A concurrent reader of the folder finds every entry that the checkpoint covers.
    await write(folder, 'checkpoint', checkpoint)
    return E.right(checkpoint)
  })
  if (E.isLeft(done)) return E.left({ code: 'CheckpointUnwritten', message: done.left })
  if (E.isLeft(done.right)) return refuse(done.right.left)
  const published = { hsmId, folder, records: tree.size, checkpoint: done.right.right, findings, tree, entries }
  return E.right({ ...published, key: verifierKey(sha256, key) })
}

/** Where the provable logs of a data folder lie. */
export const provableFolder = (dataDirectory: string): string => join(instancePaths(dataDirectory).root, 'audit-log')

type Signed = Readonly<{ hsmId: HsmId; published: E.Either<Problem, PublishedLog> }>

/** Signs a checkpoint for each of these logs that allows it, and writes it as others read it. */
export const publishEach = async (
  dataDirectory: string,
  all: ReadonlyArray<SoundLog>,
  wanted: ReadonlyArray<SoundLog> = all,
): Answer<ReadonlyArray<Signed>> => {
  const key = await logKey(dataDirectory)
  if (E.isLeft(key)) return key
  const folder = provableFolder(dataDirectory)
  const signed: Signed[] = []
  for (const log of wanted) {
    signed.push({ hsmId: log.hsmId, published: await publish(join(folder, log.hsmId), key.right, log) })
  }
  const { publicKey } = key.right
  const keys = all.map((log) => `${verifierKey(sha256, { name: originOf(log.hsmId), publicKey })}\n`).join('')
  const written = await tryFile(`The log in ${folder} cannot be written`, () => write(folder, 'keys', keys))
  return E.isLeft(written) ? E.left({ code: 'CheckpointUnwritten', message: written.left }) : E.right(signed)
}

/** The same for the logs of all HSMs, or of one. Left: the first refusal. */
export const publishLogs = async (dataDirectory: string, hsmId?: HsmId): Answer<ReadonlyArray<PublishedLog>> => {
  const kept = await keptAudit(dataDirectory)
  if (E.isLeft(kept)) return kept
  const all = soundLogs(kept.right)
  const wanted = all.filter((log) => hsmId === undefined || log.hsmId === hsmId)
  if (wanted.length === 0) {
    const message = hsmId === undefined ? 'There are no audit records yet.' : `There are no audit records of ${hsmId}.`
    return E.left({ code: 'NoRecords', message })
  }
  const signed = await publishEach(dataDirectory, all, wanted)
  return E.isLeft(signed) ? signed : E.sequenceArray(signed.right.map(({ published }) => published))
}
