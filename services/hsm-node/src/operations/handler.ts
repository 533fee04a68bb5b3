import type * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'
import type { OperationName, OPERATIONS, ReplyOf, RequestOf } from '@hsmlab/protocol'
import type { Session } from '../channel/session-table.ts'
import type { HsmCore } from '../device/hsm-core.ts'

export type Outcome<Name extends OperationName> = E.Either<Rejection, ReplyOf<Name>>

/** The session of the request. Operations that need none get the id of the channel. */
type Origin<Name extends OperationName> = (typeof OPERATIONS)[Name]['asker'] extends 'anybody' ? string : Session

/** Implements one operation of the table in `@hsmlab/protocol`. It gets the decoded request, and returns the reply before encoding. */
export type Handler<Name extends OperationName> = (
  core: HsmCore,
  origin: Origin<Name>,
  request: RequestOf<Name>,
) => Outcome<Name> | Promise<Outcome<Name>>
