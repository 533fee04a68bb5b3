import * as E from 'fp-ts/lib/Either.js'
import { type ControlMethods, type LocalClient, OWN_USER_AGENT } from '@hsmlab/operator-api'
import type { Action } from './action.ts'

type Call = LocalClient<ControlMethods>['call']

/** The fields of a CloudTrail record that exercises need. */
type CallRecord = Readonly<{
  eventName: string
  eventTime: string
  errorCode?: string
  userAgent: string
  userIdentity?: Readonly<{ invokedBy?: string }>
}>

/** CloudTrail timestamps have a resolution of one second. */
const SECOND_MICROS = 1_000_000
const PAGES_MAX = 10
const REFUSALS_MAX = 500
/** A refused call may mention its key only in the error message. */
const KEY_ARNS = /arn:[\w-]+:kms:[\w-]+:\d+:key\/[\w-]+/g

const S3 = 's3.amazonaws.com'

const actionsInCall = (line: string): ReadonlyArray<Action> => {
  if (!line.includes('"errorCode":') && !line.includes(`"invokedBy":"${S3}"`)) return []
  const { eventName: operation, eventTime, errorCode: code, userAgent, userIdentity } = JSON.parse(line) as CallRecord
  if (userAgent === OWN_USER_AGENT) return []
  const atMicros = Date.parse(eventTime) * 1000
  const time = { atMicros, untilMicros: atMicros + SECOND_MICROS }
  const [keyArns, isByS3] = [[...new Set(line.match(KEY_ARNS))], userIdentity?.invokedBy === S3]
  if (code !== undefined) return [{ ...time, what: { _tag: 'CallRefused', operation, code, keyArns, isByS3 } }]
  return operation === 'Decrypt' ? keyArns.map((arn) => ({ ...time, what: { _tag: 'DataKeyDecrypted', arn } })) : []
}

/** Keeps only the newest decryption with each key, so that a program that reads many objects does not displace the refusals. */
const withoutRepeats = (newestFirst: ReadonlyArray<Action>): ReadonlyArray<Action> => {
  const seen = new Set<string>()
  return newestFirst.filter(
    ({ what }) => what._tag !== 'DataKeyDecrypted' || (!seen.has(what.arn) && seen.add(what.arn)),
  )
}

/**
 * Reads the refusals and S3's decryptions among the users' latest AWS calls, with times on the Region's clock. Returns the same array
 * until there are new ones.
 */
export const refusalReader = (call: Call): (() => Promise<ReadonlyArray<Action>>) => {
  let newest: string | undefined
  let refusals: ReadonlyArray<Action> = []
  return async () => {
    const fresh: Action[] = []
    let first: string | undefined
    let before: number | undefined
    for (let page = 0; page < PAGES_MAX; page += 1) {
      const answer = await call('awsCalls', before === undefined ? {} : { before })
      if (E.isLeft(answer)) break
      const { calls } = answer.right
      first ??= calls[0]
      const known = newest === undefined ? -1 : calls.indexOf(newest)
      fresh.push(...calls.slice(0, known < 0 ? calls.length : known).flatMap(actionsInCall))
      before = answer.right.before
      if (known >= 0 || before === undefined) break
    }
    newest = first ?? newest
    if (fresh.length > 0) refusals = withoutRepeats([...fresh, ...refusals]).slice(0, REFUSALS_MAX)
    return refusals
  }
}
