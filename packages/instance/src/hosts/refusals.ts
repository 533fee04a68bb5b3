import * as E from 'fp-ts/lib/Either.js'
import { isoTime } from '@hsmlab/base'
import type { LinkHello, LocalError } from '@hsmlab/operator-api'
import { type Refusal, refusal } from '../link/refusal.ts'
import { hashOf, type Invitation, type Roster } from '../link/roster.ts'

export const refuse = (code: string, message: string): E.Either<LocalError, never> => E.left({ code, message })

/** Clocks must agree, because the later of two changes to a key wins, and records of different hosts are merged by timestamp. */
const CLOCK_OFF_SECONDS_MAX = 60

/** A host may run a service only if it has the operator's version, and its clock is close to the operator's. */
export const fits = (hello: LinkHello, version: string, nowMicros: number): E.Either<Refusal, void> => {
  if (hello.version !== version) {
    const versionsText = `This host has hsmlab ${hello.version ?? 'of no known version'}, and the operator has ${version}.`
    return refusal('WrongVersion', `${versionsText} Install the same version on all hosts.`)
  }
  const ahead = Math.round(((hello.nowMicros ?? 0) - nowMicros) / 1e6)
  if (Math.abs(ahead) <= CLOCK_OFF_SECONDS_MAX) return E.right(undefined)
  const off = `${Math.abs(ahead)} s ${ahead > 0 ? 'ahead of' : 'behind'} the operator's`
  return refusal(
    'ClockOff',
    `The clock of this host is ${off}, and may differ by ${CLOCK_OFF_SECONDS_MAX} s at most. Set both clocks, for example by NTP.`,
  )
}

/** The invitation of a token's secret, if it can be used now. */
export const invitationOf = (roster: Roster, secret: string, nowMicros: number): E.Either<LocalError, Invitation> => {
  const fix = 'Make another one where the instance runs: hsmlab invite SERVICE'
  const found = roster.invitations.find(({ secretHash }) => secretHash === hashOf(secret))
  if (found === undefined) return refuse('TokenUnknown', `The operator does not know this token. ${fix}`)
  if (found.isUsed) return refuse('TokenUsed', `This token has been used, and a token works once. ${fix}`)
  if (found.untilMicros >= nowMicros) return E.right(found)
  return refuse('TokenExpired', `This token expired at ${isoTime(found.untilMicros)}. ${fix}`)
}
