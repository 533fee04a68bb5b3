import * as t from 'io-ts'
import * as E from 'fp-ts/lib/Either.js'
import { type Base64, Base64Codec, canonicalJson, decodeQuickly, parseJson } from '@hsmlab/base'
import { type KeyHandle, KeyHandleCodec, UsernameCodec } from '../identifiers.ts'
import { FixedAttributes, MutableAttributes } from './attributes.ts'
import { type KeyRecord, VersionVector, Shares, Stamps } from './key-record.ts'

/**
 * Packs key records for a snapshot into a quarter of their JSON size. Most keys differ in only a few values. Their common part, the kind,
 * is written and validated once.
 */

/** Fixed attributes that differ from key to key. */
const OWN_FIXED = ['CKA_CHECK_VALUE', 'CKA_EC_POINT', 'CKA_MODULUS'] as const
/** A placeholder in a kind for a value that each row supplies. */
const OWN = '' as Base64

const Kind = t.strict({
  fixed: FixedAttributes,
  generation: t.number,
  maskingKeyId: t.string,
  mutable: MutableAttributes,
  owner: UsernameCodec,
})
type Kind = t.TypeOf<typeof Kind>

const Changes = t.strict({ seen: VersionVector, shares: Shares, stamps: Stamps })
type Changes = t.TypeOf<typeof Changes>

/** `changes` is null for a key that was never changed or shared. `fixed`: the values of `OWN_FIXED` that the key has. */
type Row = readonly [
  kind: number,
  handle: KeyHandle,
  changes: Changes | null,
  sealed: Base64,
  mac: Base64,
  label: Base64,
  id: Base64,
  ...fixed: ReadonlyArray<Base64>,
]
const FIRST_TEXT = 3
const FIRST_FIXED = 7

const Packed = t.strict({ kinds: t.readonlyArray(Kind), rows: t.readonlyArray(t.unknown) })

const NONE = Object.freeze({})
const UNCHANGED: Changes = { seen: NONE, shares: NONE, stamps: NONE }

const isEmpty = (members: object): boolean => Object.keys(members).length === 0

const ownFixedOf = (fixed: FixedAttributes) => OWN_FIXED.filter((name) => fixed[name] !== undefined)

const kindOf = ({ fixed, generation, maskingKeyId, mutable, owner }: KeyRecord): Kind => {
  const common = { ...fixed }
  for (const name of ownFixedOf(fixed)) common[name] = OWN
  return { fixed: common, generation, maskingKeyId, mutable: { ...mutable, CKA_ID: OWN, CKA_LABEL: OWN }, owner }
}

const rowOf = (kind: number, { handle, seen, shares, stamps, sealed, mac, mutable, fixed }: KeyRecord): Row => {
  const changes = isEmpty(seen) && isEmpty(shares) && isEmpty(stamps) ? null : { seen, shares, stamps }
  const own = OWN_FIXED.flatMap((name) => fixed[name] ?? [])
  return [kind, handle, changes, sealed, mac, mutable.CKA_LABEL, mutable.CKA_ID, ...own]
}

/** One line of JSON. */
export const packKeys = (records: ReadonlyArray<KeyRecord>): string => {
  const kinds: Kind[] = []
  const numbers = new Map<string, number>()
  const rows = records.map((record) => {
    const kind = kindOf(record)
    const text = JSON.stringify(kind)
    const number = numbers.getOrInsertComputed(text, () => kinds.push(kind) - 1)
    return rowOf(number, record)
  })
  return `{"kinds":${canonicalJson(kinds)},"rows":${canonicalJson(rows)}}`
}

const hasTexts = (row: ReadonlyArray<unknown>): boolean => {
  for (let at = FIRST_TEXT; at < row.length; at += 1) if (!Base64Codec.is(row[at])) return false
  return true
}

const isRow = (row: unknown): row is Row =>
  Array.isArray(row) &&
  typeof row[0] === 'number' &&
  KeyHandleCodec.is(row[1]) &&
  (row[2] === null || Changes.is(row[2])) &&
  hasTexts(row)

/** The members are in canonical order, so that the record can be serialized without sorting. */
const recordOf = (kind: Kind, ownFixed: ReturnType<typeof ownFixedOf>, row: Row): KeyRecord => {
  const fixed = { ...kind.fixed }
  let at = FIRST_FIXED
  for (const name of ownFixed) fixed[name] = row[at++] as Base64
  const mutable = { ...kind.mutable }
  mutable.CKA_LABEL = row[5]
  mutable.CKA_ID = row[6]
  const { generation, maskingKeyId, owner } = kind
  const { seen, shares, stamps } = row[2] ?? UNCHANGED
  return {
    fixed,
    generation,
    handle: row[1],
    mac: row[4],
    maskingKeyId,
    mutable,
    owner,
    sealed: row[3],
    seen,
    shares,
    stamps,
  }
}

/** The records that `packKeys` wrote; `undefined` for any other text. */
export const unpackKeys = (text: string): ReadonlyArray<KeyRecord> | undefined => {
  const packed = decodeQuickly(Packed, parseJson(text))
  if (E.isLeft(packed)) return undefined
  const kinds = packed.right.kinds.map((kind) => ({ kind, ownFixed: ownFixedOf(kind.fixed) }))
  const records: KeyRecord[] = []
  for (const row of packed.right.rows) {
    if (!isRow(row)) return undefined
    const found = kinds[row[0]]
    if (found === undefined || row.length !== FIRST_FIXED + found.ownFixed.length) return undefined
    records.push(recordOf(found.kind, found.ownFixed, row))
  }
  return records
}
