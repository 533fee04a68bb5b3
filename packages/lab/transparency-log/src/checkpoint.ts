import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import { parseNote, type SignedNote } from './signed-note.ts'
import type { TreeHead } from './verify-proof.ts'

/** The head of a log's tree, as C2SP's "Transparency Log Checkpoints" writes it. `origin` is the log's unique name. */
export type Checkpoint = TreeHead & Readonly<{ origin: string }>

const HASH_SIZE = 32

/** A non-negative safe integer without leading zeros. */
export const readCount = (text: string): number | undefined => {
  const value = /^(?:0|[1-9]\d{0,15})$/.test(text) ? Number(text) : Number.NaN
  return Number.isSafeInteger(value) ? value : undefined
}

/** The 32 bytes of a hash in base64. */
export const readHash = (text: string): Uint8Array | undefined => {
  const bytes = Base64Codec.is(text) ? fromBase64(text) : undefined
  return bytes?.length === HASH_SIZE ? bytes : undefined
}

/** The text of the note that the log signs. An extension is one line, and not an empty one. */
export const checkpointText = ({ origin, size, root }: Checkpoint, extensions: ReadonlyArray<string> = []): string =>
  `${[origin, size, toBase64(root), ...extensions].join('\n')}\n`

/** A checkpoint, and the signed note that contains it. */
export type NotedCheckpoint = Readonly<{ checkpoint: Checkpoint; note: SignedNote }>

/** Parses a checkpoint, or returns the syntax error. Signatures are not verified. Extension lines after the third line are ignored. */
export const parseCheckpoint = (source: string): E.Either<string, NotedCheckpoint> => {
  const note = parseNote(source)
  if (E.isLeft(note)) return note
  const [origin = '', count = '', hash = '', ...extensions] = note.right.text.slice(0, -1).split('\n')
  const [size, root] = [readCount(count), readHash(hash)]
  if (origin === '' || extensions.includes('')) return E.left('it has an empty line')
  if (size === undefined) return E.left('its second line is not the number of records')
  if (root === undefined) return E.left('its third line is not a hash')
  return E.right({ checkpoint: { origin, size, root }, note: note.right })
}
