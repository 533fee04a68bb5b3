export const ORIGIN_EXPECTED = "An origin such as http://localhost:3000, without a path. It may have one '*'."

const ORIGIN = /^(\*|[a-z][a-z\d+.-]*:\/\/[^\s/?#@,]+)$/

/** Normalizes an origin as browsers do: lower case, without a default port or a trailing slash. Returns `undefined` if it is invalid. */
export const readOrigin = (text: string): string | undefined => {
  const origin = text
    .trim()
    .toLowerCase()
    .replace(/\/$/, '')
    .replace(/^(http:.*):80$|^(https:.*):443$/, '$1$2')
  return ORIGIN.test(origin) && origin.split('*').length <= 2 ? origin : undefined
}

/** Parses the comma-separated origins of `HSMLAB_ALLOW_ORIGIN`. Returns `undefined` if any is invalid. */
export const readOrigins = (text = ''): ReadonlyArray<string> | undefined => {
  const origins = text
    .split(',')
    .filter((each) => each.trim() !== '')
    .map(readOrigin)
  return origins.every((origin) => origin !== undefined) ? origins : undefined
}
