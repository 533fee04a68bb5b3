import * as t from 'io-ts'
import { Base64Codec, struct, utf8Bytes, utf8Text } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { ClientPlaceCodec } from './client-place.ts'

/** An HSM that a client reaches, with the address of its network interface. */
export const ReachableHsm = t.strict({ hsmId: HsmIdCodec, eniIp: t.string })
export type ReachableHsm = t.TypeOf<typeof ReachableHsm>

/**
 * Asks the controller which HSMs a client at `place` can reach. `known` lists the HSMs of the last response, and the controller responds
 * when the list differs. `nonce` prevents the replay of an old response.
 */
export const ReachQuestion = struct(
  { nonce: Base64Codec, place: ClientPlaceCodec },
  { known: t.readonlyArray(HsmIdCodec) },
)

export const ReachableHsms = t.strict({ hsms: t.readonlyArray(ReachableHsm) })

/** `document`: canonical JSON of `ReachableHsms`. `signature`: the controller's, Ed25519 over `reachStatement`. */
export const ReachAnswer = t.strict({ document: t.string, signature: Base64Codec })

/** The statement that the controller signs. It binds the response document to the request. */
export const reachStatement = (question: Uint8Array, document: string): Uint8Array =>
  utf8Bytes(`hsmlab reach 1\n${utf8Text(question) ?? ''}\n${document}\n`)
