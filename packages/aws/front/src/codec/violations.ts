/** A constraint of the model that a member violates. `value` is formatted for messages, and `undefined` if they must omit it. */
export type Violation = Readonly<{ path: string; value: string | undefined; constraint: string; missing?: string }>

/** The maximum length of a value in a message. */
const QUOTED_LENGTH_MAX = 128
const VIOLATIONS_SHOWN_MAX = 10

export const displayValue = (text: string): string => {
  const short = text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}...` : text
  return `'${short}'`
}

export const lowerCamel = (name: string): string => name.charAt(0).toLowerCase() + name.slice(1)

/** AWS's validation message for a request that violates the model. */
export const describeViolations = (violations: ReadonlyArray<Violation>): string => {
  const count = violations.length === 1 ? '1 validation error' : `${violations.length} validation errors`
  const texts = violations
    .slice(0, VIOLATIONS_SHOWN_MAX)
    .map(({ path, value, constraint }) =>
      [`Value`, value, `at '${path}' failed to satisfy constraint: ${constraint}`]
        .filter((part) => part !== undefined)
        .join(' '),
    )
  return `${count} detected: ${texts.join('; ')}`
}
