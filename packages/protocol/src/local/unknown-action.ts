import { closest } from '@hsmlab/event-sourcing'
import { callMatcher } from './iam-names.ts'

/** The error for an action that is not among `actions`, or a pattern that matches none of them. */
export const unknownAction = (action: string, actions: ReadonlyArray<string>): string | undefined => {
  if (actions.some(callMatcher(action, false))) return undefined
  const lower = new Map(actions.map((each) => [each.toLowerCase(), each]))
  const near = lower.get(closest(action.toLowerCase(), [...lower.keys()]) ?? '')
  const services = [...new Set(actions.map((each) => each.split(':', 1).join('')))].sort()
  const hint = near === undefined ? `Its services are ${services.join(', ')}.` : `Did you mean ${near}?`
  return `The AWS endpoint has no action ${action}. ${hint}`
}
