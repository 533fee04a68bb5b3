import * as E from 'fp-ts/lib/Either.js'
import type { Application } from '@hsmlab/client'
import { refuse } from '@hsmlab/pkcs11'
import type { CallResult } from '../call-result.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { EMPTY } from '../output.ts'
import { type Connection, inSession } from './state.ts'

/** The maximum size of one C_GenerateRandom call, limited by the response size of p11-kit's protocol. */
const RANDOM_BYTES_MAX = 15 * 1024 * 1024
/** The maximum number of random bytes per HSM operation. */
const PIECE_BYTES_MAX = 32 * 1024

const inPieces = async (application: Application, count: number): Promise<CallResult<Uint8Array>> => {
  const bytes = new Uint8Array(count)
  for (let from = 0; from < count; from += PIECE_BYTES_MAX) {
    const piece = await application.random(Math.min(PIECE_BYTES_MAX, count - from))
    if (E.isLeft(piece)) return piece
    bytes.set(piece.right, from)
  }
  return E.right(bytes)
}

export const randomCalls = (connection: Connection): Pick<CryptokiConnection, 'C_GenerateRandom'> => ({
  C_GenerateRandom: (handle, count) =>
    inSession(connection, handle, ({ token }) => {
      if (count === 0) return E.right(EMPTY)
      if (count > RANDOM_BYTES_MAX) {
        return refuse('CKR_ARGUMENTS_BAD', `One call gets at most ${RANDOM_BYTES_MAX} random bytes.`)
      }
      return count <= PIECE_BYTES_MAX ? token.application.random(count) : inPieces(token.application, count)
    }),
})
