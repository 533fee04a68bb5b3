/** Milliseconds per unit, keyed by the unit's first letter, except for `ms`. */
const UNIT_MILLIS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
}

/** Durations in lower case, for the schemas of editors and of the HTTP API. */
export const DURATION_PATTERN =
  /^(?:\d{1,9}(?:\.\d{1,6})? ?(?:ms|[smhdw]|(?:sec|second|min|minute|hr|hour|day|week)s?) ?){1,6}$/

/**
 * Parses a duration such as `500ms`, `1.5s`, `1h30m` or `2 days`, ignoring case. Returns milliseconds, which may be fractional. Returns
 * `undefined` for any other text, including a number without a unit, and `1M`, which is a month in other tools.
 */
export const readDuration = (typed: string): number | undefined => {
  const text = typed.trim().toLowerCase().replaceAll(/\s+/g, ' ')
  if (!DURATION_PATTERN.test(text) || /^\s*[\d.]+\s*M(?![a-zA-Z])/.test(typed)) return undefined
  let millis = 0
  for (const [, amount, unit = ''] of text.matchAll(/([\d.]+) ?(ms|[a-z])/g))
    millis += Number(amount) * (UNIT_MILLIS[unit] ?? 0)
  return millis
}
