import { promisify } from 'node:util'
import { constants, gunzip, gzip } from 'node:zlib'

const [pack, unpack] = [promisify(gzip), promisify(gunzip)]

const CHUNK_BYTES_MAX = 16 * 2 ** 20

/** The last four bytes of a gzip member are its uncompressed size. zlib verifies them. */
const unpackedSizeOf = (member: Uint8Array): number =>
  member.length < 4 ? 0 : new DataView(member.buffer, member.byteOffset).getUint32(member.length - 4, true)

/** A stream, and each chunk of its output, costs more than a small member. So all members share one stream and one chunk. */
const gunzipEach = async (members: ReadonlyArray<Uint8Array>): Promise<ReadonlyArray<Uint8Array>> => {
  // zlib refuses an empty stream.
  if (members.every(({ length }) => length === 0)) return members
  const sizes = members.map(unpackedSizeOf)
  const total = sizes.reduce((sum, size) => sum + size, 0)
  const chunkSize = Math.min(CHUNK_BYTES_MAX, total + constants.Z_MIN_CHUNK)
  const all = await unpack(Buffer.concat(members), { chunkSize })
  if (all.length !== total) throw new Error('the bytes are not a list of single gzip members')
  let end = 0
  return sizes.map((size) => all.subarray(end, (end += size)))
}

/** gzip (RFC 1952) on other threads. It favors speed, because call records are repetitive and compress well anyway. */
export const gzipCompression = {
  gzip: (bytes: Uint8Array): Promise<Uint8Array> => pack(bytes, { level: constants.Z_BEST_SPEED }),
  gunzip: (bytes: Uint8Array, sizeMax?: number): Promise<Uint8Array> =>
    unpack(bytes, sizeMax === undefined ? {} : { maxOutputLength: sizeMax }),
  gunzipEach,
}
