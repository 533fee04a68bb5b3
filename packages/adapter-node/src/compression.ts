import { promisify } from 'node:util'
import { constants, gunzip, gzip } from 'node:zlib'

const [pack, unpack] = [promisify(gzip), promisify(gunzip)]

/** gzip (RFC 1952) on other threads. It favors speed, because call records are repetitive and compress well anyway. */
export const gzipCompression = {
  gzip: (bytes: Uint8Array): Promise<Uint8Array> => pack(bytes, { level: constants.Z_BEST_SPEED }),
  gunzip: (bytes: Uint8Array, sizeMax?: number): Promise<Uint8Array> =>
    unpack(bytes, sizeMax === undefined ? {} : { maxOutputLength: sizeMax }),
}
