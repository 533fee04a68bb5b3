import type { RequestContext } from './request-context.ts'

/** Placeholders for the wildcards of a pattern, so that a substituted value can contain a literal `*`. */
export const MANY = '\u{e000}'
export const ONE = '\u{e001}'

const SIGNS = new Map([
  ['${*}', '*'],
  ['${?}', '?'],
  ['${$}', '$'],
])

/**
 * Substitutes the policy variables in a pattern. Without `variables`, `${aws:username}` is plain text, as in documents before version
 * 2012-10-17. Returns `undefined` if a variable has no value; the pattern then matches nothing ("IAM policy elements: Variables and tags").
 */
export const filledIn = (pattern: string, variables: RequestContext | undefined): string | undefined => {
  let isWhole = true
  const parts = variables === undefined ? /\*|\?/g : /\$\{[^}]*\}|\*|\?/g
  const filled = pattern.replace(parts, (part) => {
    if (part === '*') return MANY
    if (part === '?') return ONE
    const [name = '', fallback] = part.slice(2, -1).split(/\s*,\s*'([^']*)'/, 2)
    const value = SIGNS.get(part) ?? variables?.get(name.trim().toLowerCase())?.[0] ?? fallback
    isWhole &&= value !== undefined
    return value ?? ''
  })
  return isWhole ? filled : undefined
}

/** Restores the literal `*` and `?`, for operators without wildcards. */
export const withoutWildcards = (filled: string): string => filled.replaceAll(MANY, '*').replaceAll(ONE, '?')

/** `*` matches any text, and `?` one character. The worst-case time is proportional to the product of both lengths. */
export const matchesFilled = (filled: string, text: string): boolean => {
  let at = 0
  let from = 0
  /** The position of the last `*`, and how far it has consumed the text. */
  let star = -1
  let taken = 0
  while (from < text.length) {
    const sign = filled[at]
    if (sign === MANY) {
      star = at
      taken = from
      at += 1
    } else if (sign === ONE || (sign !== undefined && sign === text[from])) {
      at += 1
      from += 1
    } else if (star >= 0) {
      taken += 1
      at = star + 1
      from = taken
    } else return false
  }
  while (filled[at] === MANY) at += 1
  return at === filled.length
}

const ARN_PARTS = 6

/** The fields of an ARN. The last field may contain colons. */
const partsOf = (arn: string): ReadonlyArray<string> => {
  const parts = arn.split(':')
  return parts.length <= ARN_PARTS ? parts : [...parts.slice(0, ARN_PARTS - 1), parts.slice(ARN_PARTS - 1).join(':')]
}

/**
 * Compares the six fields of an ARN separately, so a wildcard never spans two fields ("Amazon Resource Name (ARN) condition operators").
 * Trailing fields that the pattern omits match anything.
 */
export const matchesArn = (filled: string, arn: string): boolean => {
  const [wanted, parts] = [partsOf(filled), partsOf(arn)]
  return (
    parts.length === ARN_PARTS &&
    parts.every((part, i) => {
      const pattern = wanted[i]
      return pattern === undefined || matchesFilled(pattern, part)
    })
  )
}

export const matches = (pattern: string, text: string, variables?: RequestContext): boolean => {
  const filled = filledIn(pattern, variables)
  return filled !== undefined && matchesFilled(filled, text)
}

/**
 * Whether a `Resource` element matches this resource. AWS completes an ARN with fewer than six fields: `arn:aws:ec2` is `arn:aws:ec2:*:*:*`
 * ("Identify AWS resources with Amazon Resource Names").
 */
export const matchesResource = (pattern: string, resource: string, variables?: RequestContext): boolean => {
  const isShort = pattern.startsWith('arn:') && partsOf(pattern).length < ARN_PARTS
  return matches(pattern, resource, variables) || (isShort && matches(`${pattern}:*`, resource, variables))
}
