/**
 * Rewrites the sparse members of a tar stream as plain files. Head files and device keys have holes, so `tar --sparse` and bsdtar store
 * them as sparse members, and the tar library skips those or extracts them under a wrong name.
 *
 * A sparse member has only its data regions, and a map of their offsets. The map is in the header (GNU's type `S`), in the pax header
 * before it (formats 0.0 and 0.1), or at the start of the data (format 1.0). See "Storing Sparse Files" in the manual of GNU tar.
 * All other bytes pass unchanged, so the library still finds every damage.
 */

import { Header } from 'tar/header'
import { Pax } from 'tar/pax'

const BLOCK = 512
const CHUNK = 1 << 18
/** The limit of a pax header and of a map. The library has the same limit for pax headers. */
const META_BYTES_MAX = 2 ** 20
const [CHECKSUM_AT, TYPE_AT] = [148, 156]
/** The library reads these members, and applies them to the next one. */
const LONG_NAMES = ['NextFileHasLongPath', 'NextFileHasLongLinkpath']

/** `map` alternates offsets and lengths. `storedBytes` remain to be read. */
type SparseFile = Readonly<{ path?: string | undefined; size: number; map: ReadonlyArray<number>; storedBytes: number }>
type PaxRecords = ReadonlyArray<readonly [key: string, value: string]>

const paddingOf = (size: number): number => (BLOCK - (size % BLOCK)) % BLOCK
const badMap = (): Error => new Error('the map of a sparse file is invalid')

const byteReader = (source: AsyncIterable<Buffer>) => {
  const chunks = source[Symbol.asyncIterator]()
  let held: Buffer = Buffer.alloc(0)
  /** Ends early at the end of the stream. */
  async function* pass(count: number): AsyncGenerator<Buffer> {
    for (let left = count; left > 0;) {
      if (held.length === 0) {
        const next = await chunks.next()
        if (next.done === true) return
        held = next.value
      }
      const part = held.subarray(0, Math.min(left, held.length))
      ;[held, left] = [held.subarray(part.length), left - part.length]
      yield part
    }
  }
  const take = async (count: number): Promise<Buffer> => {
    const parts: Buffer[] = []
    for await (const part of pass(count)) parts.push(part)
    return Buffer.concat(parts)
  }
  return { pass, take }
}
type ByteReader = ReturnType<typeof byteReader>

/** A field is octal, or binary if its first bit is set. */
const numberAt = (block: Buffer, at: number): number =>
  block[at] === 0x80 ? Number(block.readBigUInt64BE(at + 4)) : Number.parseInt(block.toString('latin1', at, at + 12), 8)

const regionsIn = (block: Buffer, at: number, count: number): ReadonlyArray<number> =>
  Array.from({ length: 2 * count }, (_, index) => at + 12 * index).flatMap((field) =>
    block[field] ? numberAt(block, field) : [],
  )

const readGnuMap = async (header: Buffer, storedBytes: number, { take }: ByteReader): Promise<SparseFile> => {
  const map = [...regionsIn(header, 386, 4)]
  for (let [isExtended, bytes] = [header[482], 0]; isExtended; bytes += BLOCK) {
    if (bytes > META_BYTES_MAX) throw badMap()
    const block = await take(BLOCK)
    map.push(...regionsIn(block, 0, 21))
    isExtended = block[504]
  }
  return { size: numberAt(header, 483), map, storedBytes }
}

const valuesOf = (records: PaxRecords, ...keys: ReadonlyArray<string>): ReadonlyArray<string> =>
  records.flatMap(([key, value]) => (keys.includes(key) ? value : []))

const readPaxMap = async (records: PaxRecords, storedBytes: number, { take }: ByteReader): Promise<SparseFile> => {
  const values = (...keys: string[]) => valuesOf(records, ...keys.map((key) => `GNU.sparse.${key}`))
  const file = { path: values('name')[0], size: Number(values('realsize', 'size')[0]) }
  if (values('major')[0] !== '1') {
    const map = values('map', 'offset', 'numbytes').flatMap((text) => text.split(',').map(Number))
    return { ...file, map, storedBytes }
  }
  let [lines, bytes] = [[''], 0]
  for (; lines.length < 2 * Number(lines[0]) + 2; bytes += BLOCK) {
    if (bytes >= Math.min(storedBytes, META_BYTES_MAX)) throw badMap()
    lines = [...lines.slice(0, -1), ...`${lines.at(-1)}${(await take(BLOCK)).toString('latin1')}`.split('\n')]
  }
  return { ...file, map: lines.slice(1, 2 * Number(lines[0]) + 1).map(Number), storedBytes: storedBytes - bytes }
}

function* zeros(count: number): Generator<Buffer> {
  for (let left = count; left > 0; left -= CHUNK) yield Buffer.alloc(Math.min(left, CHUNK))
}

async function* plainFile(header: Buffer, file: SparseFile, reader: ByteReader): AsyncGenerator<Buffer> {
  const { path, size, map, storedBytes } = file
  if (![size, ...map].every((number) => Number.isSafeInteger(number) && number >= 0)) throw badMap()
  header.fill('0', TYPE_AT, TYPE_AT + 1).fill(' ', CHECKSUM_AT, TYPE_AT)
  const checksum = header.reduce((sum, byte) => sum + byte, 0)
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, CHECKSUM_AT, 'latin1')
  yield* [new Pax({ size, ...(path !== undefined && { path }) }).encode(), header]
  let [end, left] = [0, storedBytes]
  for (let index = 0; index < map.length; index += 2) {
    const [offset = 0, length = Infinity] = map.slice(index, index + 2)
    if (offset < end || offset + length > size || length > left) throw badMap()
    yield* zeros(offset - end)
    ;[end, left] = [offset + length, left - length]
    let missing = length
    for await (const part of reader.pass(length)) {
      missing -= part.length
      yield part
    }
    // Zeros must not complete an archive that was cut here.
    if (missing > 0) return
  }
  if (left > 0) throw badMap()
  await reader.take(paddingOf(storedBytes))
  yield* zeros(size - end + paddingOf(size))
}

const headerOf = (block: Buffer): Header | undefined => {
  try {
    const header = new Header(block)
    return header.cksumValid ? header : undefined
  } catch {
    // The library reports the same error when it reads this block.
    return undefined
  }
}

/** Throws if the map of a sparse member is invalid. */
export async function* expandSparse(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const reader = byteReader(source)
  let records: PaxRecords = []
  for (let block = await reader.take(BLOCK); block.length > 0; block = await reader.take(BLOCK)) {
    const header = headerOf(block)
    if (header === undefined) {
      yield block
      return yield* reader.pass(Infinity)
    }
    const { type, size: ownSize = 0 } = header
    if (type === 'ExtendedHeader' && ownSize <= META_BYTES_MAX) {
      const body = await reader.take(ownSize + paddingOf(ownSize))
      const lines = body.toString('utf8', 0, ownSize).matchAll(/^\d+ ([^=\n]+)=(.*)$/gm)
      records = [...lines].map(([, key = '', value = '']) => [key, value])
      yield* [block, body]
      continue
    }
    const isName = LONG_NAMES.includes(type)
    const size = isName || type === 'Directory' ? ownSize : Number(valuesOf(records, 'size')[0] ?? ownSize)
    if (type === 'SparseFile') yield* plainFile(block, await readGnuMap(block, size, reader), reader)
    else if (type === 'File' && records.some(([key]) => key.startsWith('GNU.sparse.')))
      yield* plainFile(block, await readPaxMap(records, size, reader), reader)
    else {
      yield block
      yield* reader.pass(size + paddingOf(size))
    }
    if (!isName) records = []
  }
}
