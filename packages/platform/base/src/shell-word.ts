const PLAIN = /^[A-Za-z0-9_./:=@%+,-]+$/

/** Quotes text as one word of a POSIX shell. */
export const shellWord = (text: string): string => (PLAIN.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`)
