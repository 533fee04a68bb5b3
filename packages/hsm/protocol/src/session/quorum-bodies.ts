import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { AdminService, QuorumPolicy, QuorumService } from '@hsmlab/domain/hsm'
import { CommandIdCodec, UsernameCodec } from '@hsmlab/domain'
import { EMPTY_REPLY, EMPTY_REQUEST, json } from './body-codec.ts'

/** Sent with a password: a signature over the session's challenge, and changes of the user's signing key. */
export const SecondFactor = t.exact(
  t.partial({
    signature: Base64Codec,
    /** SubjectPublicKeyInfo of the key that made `signature`. Each later login needs a signature by this key. */
    publicKey: Base64Codec,
    changesQuorum: t.boolean,
    leavesQuorum: t.boolean,
  }),
)
export type SecondFactor = t.TypeOf<typeof SecondFactor>

/** The signature of one approver. Token files of older tools name no role. */
export const ApprovalSignature = struct({ username: UsernameCodec, signature: Base64Codec }, { role: t.string })
export type ApprovalSignature = t.TypeOf<typeof ApprovalSignature>

/** A live token of one HSM. `key` is 0 for the services of admins. */
export const TokenView = t.strict({
  username: UsernameCodec,
  service: QuorumService,
  key: t.number,
  required: t.number,
  approvals: t.number,
  seconds: t.number,
})
export type TokenView = t.TypeOf<typeof TokenView>

/** Returns 32 bytes for a user to sign. The signature is valid for the next login or password change of the session. */
export const CHALLENGE = { request: EMPTY_REQUEST, reply: json(t.strict({ challenge: Base64Codec })) }

/** `signature` over SHA-256 of `approvalData` proves that the user has the private key. `approvalData` is any data. */
export const REGISTER_QUORUM_KEY = {
  request: json(
    t.strict({
      commandId: CommandIdCodec,
      publicKey: Base64Codec,
      approvalData: Base64Codec,
      signature: Base64Codec,
    }),
  ),
  reply: EMPTY_REPLY,
}
export const QUORUM_POLICY = { request: EMPTY_REQUEST, reply: json(QuorumPolicy) }
export const SET_QUORUM_VALUE = {
  request: json(t.strict({ commandId: CommandIdCodec, service: AdminService, value: t.number })),
  reply: EMPTY_REPLY,
}
export const SET_TOKEN_TIMEOUTS = {
  request: json(struct({ commandId: CommandIdCodec }, { generated: t.number, approved: t.number })),
  reply: EMPTY_REPLY,
}

/** `record` is this HSM's part of the token file. */
export const ISSUE_TOKEN = {
  request: json(t.strict({ service: QuorumService, key: t.number })),
  reply: json(t.strict({ record: Base64Codec })),
}
/** `approvalData` has the records of all HSMs, so that one signature is valid on all of them. */
export const APPROVE_TOKEN = {
  request: json(t.strict({ approvalData: Base64Codec, signatures: t.readonlyArray(ApprovalSignature) })),
  reply: EMPTY_REPLY,
}
export const LIST_TOKENS = { request: EMPTY_REQUEST, reply: json(t.strict({ tokens: t.readonlyArray(TokenView) })) }
/** The tokens of the user, the tokens of all users, or the token whose record is in `approvalData`. */
export const DELETE_TOKENS = {
  request: json(
    t.union([t.strict({ scope: t.keyof({ user: null, all: null }) }), t.strict({ approvalData: Base64Codec })]),
  ),
  reply: EMPTY_REPLY,
}
