import type { Limit } from '@hsmlab/profile'

export const LIMIT_EXPECTED = 'A name and a number, such as warnings=0 or searches-per-operation=0.1.'

/** Reads `NAME=N`. */
export const readLimit = (text: string): Limit | undefined => {
  const [, name, max] = /^([\w:*-]{1,100})=(\d{1,15}(?:\.\d{1,15})?)$/.exec(text) ?? []
  return name === undefined ? undefined : { name, max: Number(max) }
}
