import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { CommandIdCodec } from '@hsmlab/domain'
import { MtlsLevel, MtlsPolicy } from '@hsmlab/domain/hsm'
import { EMPTY_REPLY, EMPTY_REQUEST, json } from './body-codec.ts'

export const MTLS_POLICY = { request: EMPTY_REQUEST, reply: json(MtlsPolicy) }
/** `reference` is the number that the client requests for the trust anchor. The reply has the assigned number. */
export const REGISTER_TRUST_ANCHOR = {
  request: json(struct({ commandId: CommandIdCodec, certificate: t.string }, { reference: t.number })),
  reply: json(t.strict({ reference: t.number })),
}
export const DEREGISTER_TRUST_ANCHOR = {
  request: json(t.strict({ commandId: CommandIdCodec, reference: t.number })),
  reply: EMPTY_REPLY,
}
export const SET_MTLS_LEVEL = {
  request: json(t.strict({ commandId: CommandIdCodec, level: MtlsLevel })),
  reply: EMPTY_REPLY,
}
