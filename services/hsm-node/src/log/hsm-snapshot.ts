import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { canonicalJson, joinBytes, parseJson, utf8Bytes, utf8Text } from '@hsmlab/base'
import {
  AuditHead,
  canonicalHsmStateParts,
  type HsmState,
  type KeyRecord,
  packKeys,
  readHsmSnapshot,
  unpackKeys,
} from '@hsmlab/domain/hsm'
import { HsmIdCodec } from '@hsmlab/domain'
import { type Clock, sleep } from '@hsmlab/ports'

/** The progress of the audit log: its first `position` events led to `cursor` and `head`. */
export const AuditProgress = t.strict({
  position: t.number,
  cursor: t.strict({ hsmId: t.union([HsmIdCodec, t.undefined]), sequence: t.number, rebootCounter: t.number }),
  head: AuditHead,
})
export type AuditProgress = t.TypeOf<typeof AuditProgress>

/** Snapshots of older versions lack `audited`. The HSM then reads the whole log once. */
export type HsmSnapshot = Readonly<{ state: HsmState; audited: AuditProgress | undefined }>

/**
 * A snapshot has these lines: `FORMAT`, the progress of the audit log, the state without its keys, and packed keys.
 * Older versions wrote the whole state and then the progress. They cannot read `FORMAT`, and fold the log instead.
 */
const FORMAT = 'hsmlab hsm snapshot 2'
/** Canonical JSON contains no newlines. */
const LINE_END = '\n'
/** Packing this many keys takes one or two milliseconds. */
const KEYS_PER_LINE = 256
/** The encoder yields to other work after a part of this length, because such a part takes milliseconds. */
const LONG_PART = 1_000

const keyLines = function* (keys: ReadonlyArray<KeyRecord>): Generator<string> {
  for (let at = 0; at < keys.length; at += KEYS_PER_LINE) yield LINE_END + packKeys(keys.slice(at, at + KEYS_PER_LINE))
}

/** Encodes a snapshot. The state is copied at once, and the encoder then yields to other work between chunks. */
export const encodeHsmSnapshot = async (
  clock: Clock,
  state: HsmState,
  audited: AuditProgress | undefined,
): Promise<Uint8Array> => {
  const progress = audited === undefined ? '' : canonicalJson(AuditProgress.encode(audited))
  const keys = [...state.keys.values()].sort((a, b) => a.handle - b.handle)
  const written = [utf8Bytes(FORMAT + LINE_END + progress + LINE_END)]
  for (const parts of [canonicalHsmStateParts({ ...state, keys: new Map() }), keyLines(keys)]) {
    for (const part of parts) {
      written.push(utf8Bytes(part))
      if (part.length > LONG_PART) await sleep(clock, 0)
    }
  }
  return joinBytes(written)
}

const progressIn = (line: string | undefined): AuditProgress | undefined => {
  const audited = AuditProgress.decode(parseJson(line))
  return E.isRight(audited) ? audited.right : undefined
}

const stateIn = (line: string | undefined, packedKeys: ReadonlyArray<string>): HsmState | undefined => {
  const state = readHsmSnapshot(line ?? '')
  if (state === undefined) return undefined
  for (const packed of packedKeys) {
    const keys = unpackKeys(packed)
    if (keys === undefined) return undefined
    for (const key of keys) state.keys.set(key.handle, key)
  }
  return state
}

/** `undefined`: this version cannot read the snapshot, and the fold starts from the first record. */
export const decodeHsmSnapshot = (bytes: Uint8Array): HsmSnapshot | undefined => {
  const [first, progress, rest, ...packedKeys] = utf8Text(bytes)?.split(LINE_END) ?? []
  const state = first === FORMAT ? stateIn(rest, packedKeys) : stateIn(first, [])
  return state && { state, audited: progressIn(progress) }
}
