import type { Action, ExpectedResult } from '../file/steps.ts'
import { isNotStarted, NO_ANSWER, OK, WRONG_RESULT } from '../load/samples.ts'

/** The result of a step `explore` whose run allows no verdict. It is neither expected nor unexpected. */
export const NOT_CHECKED = 'not checked'

const expectedOf = (action: Action): ExpectedResult => ('expect' in action ? (action.expect ?? 'ok') : 'ok')

/** A colon and an explanation may follow the code. A step that has tested nothing, or got a wrong result, meets no expectation. */
export const meetsExpectation = (action: Action, result: string): boolean => {
  const [expected, [code = '']] = [expectedOf(action), result.split(': ')]
  if (isNotStarted(code) || code === WRONG_RESULT) return false
  if (expected === 'anything') return true
  if (expected === 'failure') return code !== OK && code !== NO_ANSWER
  return code === (expected === 'ok' ? OK : expected)
}
