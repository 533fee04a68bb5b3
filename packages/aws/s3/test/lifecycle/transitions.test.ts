import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { transitionProblem } from '../../src/lifecycle/check-transitions.ts'
import type { LifecycleRule } from '../../src/model.ts'

const problemOf = (days: Readonly<Record<string, number>>, more: Partial<LifecycleRule> = {}): string => {
  const Transitions = Object.entries(days).map(([StorageClass, Days]) => ({ StorageClass, Days }))
  const rule = { Status: 'Enabled', Filter: { Prefix: 'archive/' }, Transitions, ...more } as LifecycleRule
  const problem = transitionProblem(rule)
  return problem !== undefined && E.isLeft(problem) ? `${problem.left.code}: ${problem.left.message}` : 'accepted'
}

test('a transition waits for the minimum storage duration of the class before it', (t) => {
  // The message is from the AWS Emulator Evaluation Suite.
  t.is(
    problemOf({ GLACIER: 30, DEEP_ARCHIVE: 60 }),
    "InvalidArgument: 'Days' in the 'Transition' action for StorageClass 'DEEP_ARCHIVE' for filter '(prefix=archive/)' must be " +
      "90 days more than 'filter '(prefix=archive/)'' in the 'Transition' action for StorageClass 'GLACIER'",
  )
  t.regex(problemOf({ STANDARD_IA: 30, GLACIER: 59 }), /must be 30 days more/)
  t.is(problemOf({ DEEP_ARCHIVE: 150, STANDARD_IA: 30, GLACIER: 60 }), 'accepted')
  t.is(problemOf({ INTELLIGENT_TIERING: 0, GLACIER: 1 }), 'accepted')
})

test('transitions lead to colder classes, and precede the expiration', (t) => {
  t.regex(problemOf({ GLACIER: 30, STANDARD_IA: 60 }), /'GLACIER' .* must be greater than .*'STANDARD_IA'/)
  t.regex(problemOf({ GLACIER: 30 }, { Expiration: { Days: 30 } }), /Expiration action .* must be greater/)
  const NoncurrentVersionTransitions = [
    { StorageClass: 'GLACIER_IR', NoncurrentDays: 4 },
    { StorageClass: 'DEEP_ARCHIVE', NoncurrentDays: 20 },
  ] as const
  t.regex(problemOf({}, { NoncurrentVersionTransitions }), /'NoncurrentDays' .* must be 90 days more/)
})
