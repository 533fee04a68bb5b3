import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { CommandIdCodec, UsernameCodec } from '@hsmlab/domain'
import {
  decodeLoginReply,
  decodePasswordRequest,
  encodeLoginReply,
  encodePasswordRequest,
  type LoggedInRole,
  type PasswordRequest,
} from './binary-operations.ts'
import { type Bodies, type BodyCodec, EMPTY_REPLY, EMPTY_REQUEST, json } from './body-codec.ts'
import { HsmInfo, Role, UserView, WithChangedAt } from './views.ts'

const PASSWORD: BodyCodec<PasswordRequest> = { encode: encodePasswordRequest, decode: decodePasswordRequest }
const LOGIN_REPLY: BodyCodec<LoggedInRole> = { encode: encodeLoginReply, decode: decodeLoginReply }

export const LOGIN: Bodies<PasswordRequest, LoggedInRole> = { request: PASSWORD, reply: LOGIN_REPLY }
export const NEW_PASSWORD: Bodies<PasswordRequest, unknown> = { request: PASSWORD, reply: EMPTY_REPLY }

/** `closeSession` and `logout`. */
export const END = { request: EMPTY_REQUEST, reply: EMPTY_REPLY }

/** Opens a session without a login. The audit log identifies the session by the handle in the reply. `isOwn`: hsmlab acts by itself. */
export const OPEN_SESSION = {
  request: json(struct({ application: t.string }, { isOwn: t.literal(true) })),
  reply: json(t.strict({ session: t.number })),
}
/** Destroys the session keys that were created with `tag`. */
export const END_TAG = { request: json(t.strict({ tag: t.number })), reply: EMPTY_REPLY }

export const HSM_INFO = { request: EMPTY_REQUEST, reply: json(HsmInfo) }
export const MEMBERSHIP = {
  request: EMPTY_REQUEST,
  reply: json(t.strict({ document: t.string, signature: Base64Codec })),
}
export const LIST_USERS = { request: EMPTY_REQUEST, reply: json(t.strict({ users: t.readonlyArray(UserView) })) }

/** When an account was last changed or deleted. The reply is empty if the HSM has no such timestamp. */
export const USER_CHANGE = { request: json(t.strict({ username: UsernameCodec })), reply: json(WithChangedAt) }
export const DELETE_USER = {
  request: json(
    t.intersection([t.strict({ commandId: CommandIdCodec, username: UsernameCodec, role: Role }), WithChangedAt]),
  ),
  reply: EMPTY_REPLY,
}

/** An account, sealed for the HSMs of this cluster and its clones. */
export const EXTRACT_USER = {
  request: json(t.strict({ username: UsernameCodec, role: Role })),
  reply: json(t.strict({ user: Base64Codec })),
}
export const ADOPT_USER = {
  request: json(t.intersection([t.strict({ commandId: CommandIdCodec, user: Base64Codec }), WithChangedAt])),
  reply: EMPTY_REPLY,
}
