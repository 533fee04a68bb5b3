import { closest } from '@hsmlab/base'
import { callMatcher } from './iam-names.ts'

/** The error for an action that is not among `actions`, or a pattern that matches none of them. See `callMatcher` for `hasNth`. */
export const unknownAction = (action: string, actions: ReadonlyArray<string>, hasNth = false): string | undefined => {
  if (actions.some(callMatcher(action, hasNth))) return undefined
  const covered = actions.find(callMatcher(action, false))
  if (covered !== undefined) {
    return `With nth, a pattern matches only names of operations, and ${action} matches none. Name an operation, such as ${covered}.`
  }
  const lower = new Map(actions.map((each) => [each.toLowerCase(), each]))
  const near = lower.get(closest(action.toLowerCase(), [...lower.keys()]) ?? '')
  const services = [...new Set(actions.map((each) => each.split(':', 1).join('')))].sort()
  const hint = near === undefined ? `Its services are ${services.join(', ')}.` : `Did you mean ${near}?`
  return `The AWS endpoint has no action ${action}. ${hint}`
}
