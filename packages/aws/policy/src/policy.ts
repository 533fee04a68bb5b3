import type * as t from 'io-ts'
import { members } from './document.ts'
import { policyCodec, STATEMENT, type Statement, statementOf } from './statement.ts'

/** A policy that is attached to a user, a role or a session. */
export type Policy = ReadonlyArray<Statement>

/** Decodes an identity or session policy, which must not have a Principal. */
export const PolicyCodec: t.Type<Policy> = policyCodec('an IAM policy document', members(STATEMENT), statementOf)
