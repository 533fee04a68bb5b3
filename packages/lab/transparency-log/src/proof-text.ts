import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import { type NotedCheckpoint, parseCheckpoint, readCount, readHash } from './checkpoint.ts'

type Hashes = ReadonlyArray<Uint8Array>

/**
 * A proof that an entry is in a log, in the format of C2SP's "Transparency Log Proofs". The format does not authenticate `extra`. Here it
 * holds the entry, which is authenticated by its leaf hash. `checkpoint` is the text of the signed note.
 */
export type InclusionProof = Readonly<{ index: number; hashes: Hashes; extra: Uint8Array; checkpoint: string }>

/**
 * A proof that a log has only grown since it had `older` entries. It has the format of a witness request (C2SP, "Transparency Log
 * Witnesses", add-checkpoint), so witnesses accept it unchanged.
 */
export type ConsistencyProof = Readonly<{ older: number; hashes: Hashes; checkpoint: string }>

const INCLUSION = 'c2sp.org/tlog-proof@v1'
/** A tree with a 64-bit size never needs more hashes. */
const HASHES_MAX = 63

const lines = (hashes: Hashes): string => hashes.map((hash) => `${toBase64(hash)}\n`).join('')

export const inclusionProofText = ({ index, hashes, extra, checkpoint }: InclusionProof): string =>
  `${INCLUSION}\nextra ${toBase64(extra)}\nindex ${index}\n${lines(hashes)}\n${checkpoint}`

export const consistencyProofText = ({ older, hashes, checkpoint }: ConsistencyProof): string =>
  `old ${older}\n${lines(hashes)}\n${checkpoint}`

export type ParsedProof =
  | Readonly<{ kind: 'inclusion'; index: number; hashes: Hashes; extra: Uint8Array | undefined; head: NotedCheckpoint }>
  | Readonly<{ kind: 'consistency'; older: number; hashes: Hashes; head: NotedCheckpoint }>

const readHashes = (texts: ReadonlyArray<string>): Hashes | undefined => {
  const hashes = texts.flatMap((text) => readHash(text) ?? [])
  return hashes.length === texts.length && hashes.length <= HASHES_MAX ? hashes : undefined
}

/** The rest of a line after `word`. `undefined` if the line starts with a different word. */
const after = (word: string, line: string | undefined): string | undefined =>
  line?.startsWith(`${word} `) === true ? line.slice(word.length + 1) : undefined

/** Whether a text starts like a proof. */
export const isProof = (source: string): boolean => source.startsWith(`${INCLUSION}\n`) || /^old \d+\n/.test(source)

/** Parses a proof, or returns the syntax error. The proof is not verified. */
export const parseProof = (source: string): E.Either<string, ParsedProof> => {
  const end = source.indexOf('\n\n')
  const head = end < 0 ? E.left('it ends before its checkpoint') : parseCheckpoint(source.slice(end + 2))
  if (E.isLeft(head)) return E.left(`its checkpoint is unreadable: ${head.left}`)
  const [first = '', ...others] = source.slice(0, end).split('\n')
  const older = readCount(after('old', first) ?? '')
  if (older !== undefined) {
    const hashes = readHashes(others)
    return hashes === undefined
      ? E.left('one of its lines is not a hash')
      : E.right({ kind: 'consistency', older, hashes, head: head.right })
  }
  if (first !== INCLUSION) return E.left(`it begins neither with ${INCLUSION} nor with a number of records`)
  const encoded = after('extra', others[0])
  const rest = encoded === undefined ? others : others.slice(1)
  const index = readCount(after('index', rest[0]) ?? '')
  const hashes = readHashes(rest.slice(1))
  if (encoded !== undefined && !Base64Codec.is(encoded)) return E.left('its extra data are not base64')
  if (index === undefined) return E.left('it does not name the number of the record')
  if (hashes === undefined) return E.left('one of its lines is not a hash')
  const extra = encoded === undefined ? undefined : fromBase64(encoded)
  return E.right({ kind: 'inclusion', index, hashes, extra, head: head.right })
}
