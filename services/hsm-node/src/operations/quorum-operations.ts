import * as E from 'fp-ts/lib/Either.js'
import { decideSetQuorumValue, decideSetTokenTimeouts, quorumPolicyOf } from '@hsmlab/domain/hsm'
import { approvedCaller, commitApproved } from './quorum-tokens.ts'
import type { Handler } from './handler.ts'
import { callerOf } from '../channel/session-table.ts'
import { whenSettled } from './when-settled.ts'

/** Needs no login ("HSM user permissions table for CloudHSM CLI"). */
export const quorumPolicy: Handler<'quorumPolicy'> = (core) =>
  whenSettled(core, () => E.right(quorumPolicyOf(core.log.state)))

export const setQuorumValue: Handler<'setQuorumValue'> = (core, session, request) =>
  commitApproved(core, session, decideSetQuorumValue(core.log.state, approvedCaller(core, session), request))

export const setTokenTimeouts: Handler<'setTokenTimeouts'> = (core, session, request) =>
  core.log.commit(decideSetTokenTimeouts(core.log.state, callerOf(session), request))
