import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { type ListedSlot, SDK_5_SLOT_BASE, type Version } from '../infos.ts'
import { EMPTY, type Output, type Room } from '../output.ts'
import type { WireReader } from './wire-reader.ts'
import type { WireWriter } from './wire-writer.ts'

/** Encodes and decodes one value of a call. `text` is the value's letters in p11-kit's signature string. */
export interface FieldCodec<A> {
  readonly text: string
  // Method syntax makes a `FieldCodec<number>` assignable to `FieldCodec<unknown>`, which the table of calls needs.
  read(reader: WireReader): A
  write(writer: WireWriter, value: A): void
}

/** The longest list in a valid call. */
const COUNT_MAX = 65_536
const NON_NULL_EMPTY = 0xffff_ffff

export const byte: FieldCodec<number> = {
  text: 'y',
  read: (reader) => reader.u8(),
  write: (writer, value) => writer.u8(value),
}

export const ulong: FieldCodec<number> = {
  text: 'u',
  read: (reader) => reader.u64(),
  write: (writer, value) => writer.u64(value),
}

const SLOTS_MAX = 64n

/** A slot id. SDK 5's number for a slot reads as the slot's own number. */
export const slotId: FieldCodec<number> = {
  ...ulong,
  read: (reader) => {
    const rounded = reader.u64()
    if (Number.isSafeInteger(rounded)) return rounded
    const offset = (reader.wideNumbers()?.at(-1) ?? 0n) - SDK_5_SLOT_BASE
    return offset >= 1n && offset <= SLOTS_MAX ? Number(offset) : rounded
  },
}

export const listedSlot: FieldCodec<ListedSlot> = {
  ...slotId,
  write: (writer, slot) => {
    if (typeof slot === 'number') return writer.u64(slot)
    writer.u32(Number(slot >> 32n))
    return writer.u32(Number(BigInt.asUintN(32, slot)))
  },
}

export const version: FieldCodec<Version> = {
  text: 'v',
  read: (reader) => ({ major: reader.u8(), minor: reader.u8() }),
  write: (writer, { major, minor }) => {
    writer.u8(major)
    writer.u8(minor)
  },
}

/** Returns the longest prefix of `text` that fits into `width` bytes of UTF-8. */
const cut = (text: string, width: number): Uint8Array => {
  const bytes = utf8Bytes(text)
  if (bytes.length <= width) return bytes
  let end = width
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1
  return bytes.subarray(0, end)
}

/** A field of fixed width, padded with spaces. */
export const padded = (width: number): FieldCodec<string> => ({
  text: 's',
  read: (reader) => {
    const bytes = reader.string()
    if (bytes?.length !== width) reader.malformed()
    return (utf8Text(bytes ?? EMPTY) ?? '').trimEnd()
  },
  write: (writer, text) => {
    const bytes = cut(text, width)
    writer.u32(width)
    writer.raw(bytes)
    writer.fill(width - bytes.length, 0x20)
  },
})

export const zeroString: FieldCodec<Uint8Array> = {
  text: 'z',
  read: (reader) => reader.string() ?? EMPTY,
  write: (writer, bytes) => writer.string(bytes),
}

/**
 * A program's input bytes, as a view into the frame. Empty and absent input are indistinguishable: p11-kit 0.24 sends both as absent, and
 * 0.25 sends both as a null string.
 */
export const byteArray: FieldCodec<Uint8Array> = {
  text: 'ay',
  read: (reader) => {
    if (reader.u8() !== 0) return reader.string() ?? EMPTY
    reader.u32()
    return EMPTY
  },
  write: (writer, bytes) => {
    if (bytes.length > 0) {
      writer.u8(1)
      writer.string(bytes)
    } else if (writer.dialect().nestedDeriveTemplates) {
      writer.u8(1)
      writer.string(undefined)
    } else {
      writer.u8(0)
      writer.u32(0)
    }
  },
}

/** Output bytes for a program, or their length. */
export const output: FieldCodec<Output> = {
  text: 'ay',
  read: (reader) => (reader.u8() === 0 ? reader.u32() : (reader.string() ?? EMPTY)),
  write: (writer, value) => {
    if (typeof value === 'number') {
      writer.u8(0)
      writer.u32(value)
    } else {
      writer.u8(1)
      writer.string(value)
    }
  },
}

export const byteRoom: FieldCodec<Room> = {
  text: 'fy',
  read: (reader) => {
    const room = reader.u32()
    if (room === 0) return undefined
    return room === NON_NULL_EMPTY ? 0 : room
  },
  write: (writer, room) => {
    const emptyBuffer = writer.dialect().nestedDeriveTemplates ? NON_NULL_EMPTY : 0
    writer.u32(room === undefined ? 0 : room === 0 ? emptyBuffer : room)
  },
}

/** The number of elements that fit into the caller's buffer, or `undefined` if the caller requests only the count. */
export const ulongRoom: FieldCodec<Room> = {
  text: 'fu',
  read: (reader) => {
    const room = reader.u32()
    return room === 0 ? undefined : room
  },
  write: (writer, room) => writer.u32(room ?? 0),
}

/** A list, or the number of its elements. */
export type UlongList<A = number> = ReadonlyArray<A> | number

const listOf = <A>(element: FieldCodec<A>): FieldCodec<UlongList<A>> => ({
  text: 'au',
  read: (reader) => {
    const present = reader.u8() !== 0
    const count = reader.u32()
    if (!present) return count
    if (count > COUNT_MAX) reader.malformed()
    const values: A[] = []
    for (let i = 0; i < count && !reader.failed(); i++) values.push(element.read(reader))
    return values
  },
  write: (writer, list) => {
    writer.u8(typeof list === 'number' ? 0 : 1)
    writer.u32(typeof list === 'number' ? list : list.length)
    if (typeof list !== 'number') for (const value of list) element.write(writer, value)
  },
})

export const ulongList = listOf(ulong)
export const slotList = listOf(listedSlot)

/** The list if it fits into the caller's buffer, otherwise its length. */
export const fitList = <A>(list: ReadonlyArray<A>, room: Room): UlongList<A> =>
  room === undefined || list.length > room ? list.length : list
