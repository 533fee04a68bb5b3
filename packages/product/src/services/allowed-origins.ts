export const ORIGIN_EXPECTED = "An origin such as http://localhost:3000, without a path. It may have one '*'."

const ORIGIN = /^(\*|[a-z][a-z\d+.-]*:\/\/[^\s/?#@,]+)$/

/** An origin as browsers write it: lower case, without a default port or a slash at its end. `undefined`: the text is none. */
export const readOrigin = (text: string): string | undefined => {
  const origin = text
    .trim()
    .toLowerCase()
    .replace(/\/$/, '')
    .replace(/^(http:.*):80$|^(https:.*):443$/, '$1$2')
  return ORIGIN.test(origin) && origin.split('*').length <= 2 ? origin : undefined
}

/** The value of `HSMLAB_ALLOW_ORIGIN`: origins with commas between them. `undefined`: one of them is none. */
export const readOrigins = (text = ''): ReadonlyArray<string> | undefined => {
  const origins = text
    .split(',')
    .filter((each) => each.trim() !== '')
    .map(readOrigin)
  return origins.every((origin) => origin !== undefined) ? origins : undefined
}
