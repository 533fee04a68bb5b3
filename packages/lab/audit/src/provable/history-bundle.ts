import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { canonicalJson, countText, type Json, parseJson, toBase64, utf8Bytes } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import {
  isIncluded,
  isSignedBy,
  leafHash,
  type NoteKey,
  noteText,
  parseNote,
  parseProof,
  readVerifierKey,
  signNote,
  verifierKey,
} from '@hsmlab/transparency-log'
import { HASHES } from '../hashes.ts'
import type { KeyHistory } from '../key-history/history.ts'
import { parseReference, type Reference } from '../keys/reference.ts'
import type { Progress } from '../logs/progress.ts'
import { bundledHistory } from './bundled-history.ts'
import type { CheckResult } from './check-result.ts'
import { logKey, verifyEd25519 } from './log-key.ts'
import { proveRecords } from './prove.ts'
import { originOf } from './publish.ts'

const { sha256 } = HASHES.primitives

const FORMAT = 'hsmlab-key-story/1'
const SIGNER = originOf('story')
/** A proof takes about 3 KB, and `audit check` reads the file at once. */
const RECORDS_MAX = 50_000
export const BUNDLE_BYTES_MAX = 400 * 1024 * 1024

const Referring = t.readonlyArray(t.partial({ reference: t.string, moreReferences: t.readonlyArray(t.string) }))
const Bundle = t.type({
  format: t.literal(FORMAT),
  key: t.string,
  signature: t.string,
  story: t.type({ keys: t.readonlyArray(t.type({ name: t.string })), lines: Referring, dependants: Referring }),
  proofs: t.record(t.string, t.string),
})
type Bundle = t.TypeOf<typeof Bundle>

const referencesOf = ({ lines, dependants }: Bundle['story']): ReadonlyArray<Reference> => [
  ...new Set(
    [...lines, ...dependants].flatMap(({ reference = [], moreReferences = [] }) => [reference, moreReferences].flat()),
  ),
]

/** The text to sign. Without a signature over the whole history, anybody could change a line and keep its proof. */
const statementOf = (history: unknown): string =>
  `${SIGNER}\n${toBase64(sha256(utf8Bytes(canonicalJson(history as Json))))}\n`

/** `key` verifies the bundle. `unproved` lists the distinct reasons why some lines have no proof. */
export type HistoryBundle = Readonly<{ text: string; key: string; proofs: number; unproved: ReadonlyArray<string> }>

/** Signs a key history and adds a proof for each of its records. Fails if the history has more than 50,000 records. */
export const bundleHistory = async (
  dataDirectory: string,
  history: KeyHistory,
  progress?: Progress,
): AsyncResult<HistoryBundle> => {
  const references = referencesOf(history)
  const tooLarge = (size: string) =>
    E.left({ code: 'StoryTooLong', message: `The history has ${size}. Choose a shorter period with --from and --to.` })
  if (references.length > RECORDS_MAX)
    return tooLarge(`${countText(references.length, 'record')}, and a bundle takes ${RECORDS_MAX}`)
  const proved = await proveRecords(
    dataDirectory,
    references.flatMap((each) => parseReference(each) ?? []),
    progress,
  )
  if (E.isLeft(proved)) return proved
  const signer = await logKey(dataDirectory)
  if (E.isLeft(signer)) return signer
  const proofs: Record<Reference, string> = {}
  const unproved = new Map<string, string>()
  let bytes = 0
  for (const [reference, proof] of proved.right) {
    if (E.isLeft(proof)) unproved.set(reference.split('/')[0] ?? '', proof.left.message)
    else bytes += (proofs[reference] = proof.right.proof).length
  }
  if (bytes > BUNDLE_BYTES_MAX / 2) return tooLarge('more than 200 MiB of proofs')
  const noteKey = { name: SIGNER, publicKey: signer.right.publicKey }
  const key = verifierKey(sha256, noteKey)
  const signature = noteText(signNote(sha256, statementOf(history), noteKey, signer.right.sign))
  const text = `${JSON.stringify({ format: FORMAT, key, signature, story: history, proofs }, undefined, 2)}\n`
  return E.right({ text, key, proofs: Object.keys(proofs).length, unproved: [...unproved.values()] })
}

export const isBundle = (source: string): boolean => source.trimStart().startsWith('{')

/** Why the proof is invalid for this record, or `undefined` if it is valid. `signed` holds the checkpoints that are already verified. */
const proofErrorOf = (reference: Reference, text: string | undefined, { publicKey }: NoteKey, signed: Set<string>) => {
  if (text === undefined) return 'has no proof'
  const proof = parseProof(text)
  if (E.isLeft(proof)) return `has a damaged proof (${proof.left})`
  if (proof.right.kind !== 'inclusion' || proof.right.extra === undefined) return 'has no record in its proof'
  const { index, extra, hashes, head } = proof.right
  const { origin } = head.checkpoint
  if (`${origin}/${index}` !== originOf(reference)) return 'has the proof of another record'
  const note = noteText(head.note)
  if (!signed.has(note) && !isSignedBy(sha256, verifyEd25519, head.note, { name: origin, publicKey })) {
    return 'has a checkpoint with another signature'
  }
  signed.add(note)
  return isIncluded(sha256, leafHash(sha256, extra), index, head.checkpoint, hashes)
    ? undefined
    : 'has a changed record'
}

/**
 * Checks a key history's signature and the proof of every line. One key signs all logs of a data folder, so any key in `trusted` is enough.
 * Without `trusted`, the key in the file is used and reported in the result.
 */
export const checkBundle = (path: string, source: string, trusted: ReadonlyArray<NoteKey> | undefined): CheckResult => {
  const fail = (message: string): CheckResult => ({ path, sound: false, message })
  const decoded = Bundle.decode(parseJson(source))
  if (E.isLeft(decoded)) return fail('is not a whole file of hsmlab audit key --bundle')
  const { story: history, proofs, signature, key: ownKey } = decoded.right
  const note = parseNote(signature)
  if (E.isLeft(note)) return fail(`has a damaged signature: ${note.left}`)
  const key = (trusted ?? [readVerifierKey(sha256, ownKey) ?? []].flat()).find(({ publicKey }) =>
    isSignedBy(sha256, verifyEd25519, note.right, { name: SIGNER, publicKey }),
  )
  if (key === undefined)
    return fail(`is not signed by ${trusted === undefined ? 'its own key' : 'a key that was given'}`)
  if (note.right.text !== statementOf(history)) return fail('has a history that differs from the signed one')
  const signed = new Set<string>()
  const references = referencesOf(history)
  const errors = references.flatMap((reference) => {
    const error = proofErrorOf(reference, proofs[reference], key, signed)
    return error === undefined ? [] : [`${reference} ${error}`]
  })
  const [first] = errors
  if (first !== undefined)
    return fail(`does not prove ${errors.length} of its ${countText(references.length, 'record')}: ${first}`)
  const message = `proves all ${countText(references.length, 'record')} in the history of ${history.keys[0]?.name ?? 'a key'}`
  return { path, sound: true, message, history: bundledHistory(history), ...(trusted === undefined && { ownKey }) }
}
