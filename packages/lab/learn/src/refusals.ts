import * as E from 'fp-ts/lib/Either.js'
import { type ControlMethods, type LocalClient, OWN_USER_AGENT } from '@hsmlab/operator-api'
import type { Action } from './action.ts'

type Call = LocalClient<ControlMethods>['call']

/** The fields of a CloudTrail record that describe a refusal. */
type RefusedCall = Readonly<{ eventName: string; eventTime: string; errorCode: string; userAgent: string }>

/** CloudTrail timestamps have a resolution of one second. */
const SECOND_MICROS = 1_000_000
const PAGES_MAX = 10
const REFUSALS_MAX = 500
/** A refused call may mention its key only in the error message. */
const KEY_ARNS = /arn:[\w-]+:kms:[\w-]+:\d+:key\/[\w-]+/g

const refusalIn = (line: string): ReadonlyArray<Action> => {
  if (!line.includes('"errorCode":')) return []
  const { eventName, eventTime, errorCode, userAgent } = JSON.parse(line) as RefusedCall
  if (userAgent === OWN_USER_AGENT) return []
  const atMicros = Date.parse(eventTime) * 1000
  const what = {
    _tag: 'CallRefused',
    operation: eventName,
    code: errorCode,
    keyArns: line.match(KEY_ARNS) ?? [],
  } as const
  return [{ atMicros, untilMicros: atMicros + SECOND_MICROS, what }]
}

/**
 * Reads the refusals among the users' latest AWS calls, with times on the Region's clock. Returns the same array until there are new
 * refusals.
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
      fresh.push(...calls.slice(0, known < 0 ? calls.length : known).flatMap(refusalIn))
      before = answer.right.before
      if (known >= 0 || before === undefined) break
    }
    newest = first ?? newest
    if (fresh.length > 0) refusals = [...fresh, ...refusals].slice(0, REFUSALS_MAX)
    return refusals
  }
}
