import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { toBase64 } from '@hsmlab/base'
import type { ObjectReader } from '@hsmlab/operator-api'

/** An event of this size fits in one line of the control socket. */
const EVENT_BYTES_MAX = 256 * 1024

/** Streams an S3 object to the operator. */
export const objectReader =
  (read: (bucket: string, key: string) => Promise<Outcome<AsyncIterable<Uint8Array>>>): ObjectReader =>
  async ({ bucket, key }, { emit }) => {
    const opened = await read(bucket, key)
    if (E.isLeft(opened)) return E.left({ code: opened.left.code, message: opened.left.message })
    try {
      for await (const piece of opened.right) {
        for (let from = 0; from < piece.length; from += EVENT_BYTES_MAX) {
          if (!(await emit({ bytes: toBase64(piece.subarray(from, from + EVENT_BYTES_MAX)) }))) return E.right({})
        }
      }
      return E.right({})
    } catch {
      return E.left({ code: 'ObjectUnreadable', message: 'The file of the object cannot be read.' })
    }
  }
