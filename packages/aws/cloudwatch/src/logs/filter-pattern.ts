import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Refusal, refuse } from '@hsmlab/aws-front'

export type Matches = (message: string) => boolean

type Sign = '' | '?' | '-'
type Term = Readonly<{ sign: Sign; text: string }>

const invalid = (message: string): Refusal => refuse('InvalidParameterException', message)

/** The unsupported kinds of terms, by their first character. */
const NOT_OFFERED: Readonly<Record<string, string>> = {
  '{': 'JSON filter patterns',
  '[': 'space-delimited filter patterns',
  '%': 'regular expressions in filter patterns',
}

/** An optional `?` or `-`, followed by a quoted phrase, a word, or an unmatched quotation mark. */
const TERM = /([?-]?)(?:"([^"]*)"|([^\s"]+|"))/g

const EVERYTHING = '" "'

const readTerms = (pattern: string): E.Either<AwsError, ReadonlyArray<Term>> => {
  const terms: Term[] = []
  for (const [, sign, phrase, word = ''] of pattern.matchAll(TERM)) {
    const other = NOT_OFFERED[word.charAt(0)]
    if (other !== undefined) return invalid(`hsmlab does not offer ${other}: use words and "quoted phrases".`)
    const [stranger] = /[^\p{L}\p{N}_]/u.exec(word) ?? []
    if (stranger !== undefined) return invalid(`Invalid character(s) in term '${stranger}'`)
    terms.push({ sign: sign as Sign, text: phrase ?? word })
  }
  return E.right(terms)
}

/**
 * Parses a pattern for unstructured events ("Filter pattern syntax for metric filters, subscription filters, filter log events, and Live
 * Tail"). All plain words and quoted phrases must occur, and terms with `-` must not. One of the terms with `?` must occur, but they are
 * ignored if the pattern also has other terms.
 */
export const readFilterPattern = (pattern: string): E.Either<AwsError, Matches> => {
  if (pattern.trim() === EVERYTHING) return E.right(() => true)
  const terms = readTerms(pattern)
  if (E.isLeft(terms)) return terms
  const textsOf = (wanted: Sign): ReadonlyArray<string> =>
    terms.right.filter(({ sign }) => sign === wanted).map(({ text }) => text)
  const [all, none, any] = [textsOf(''), textsOf('-'), textsOf('?')]
  if (all.length + none.length === 0 && any.length > 0) {
    return E.right((message) => any.some((text) => message.includes(text)))
  }
  return E.right(
    (message) => all.every((text) => message.includes(text)) && !none.some((text) => message.includes(text)),
  )
}
