import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/protocol/local'

/** The temporary copies that this process reads, each with the path that the user gave. */
const originals = new Map<string, string>()

/** Lets results name `original` instead of `copy`, until the returned function is called. */
export const registerCopy = (copy: string, original: string): (() => void) => {
  originals.set(copy, original)
  return () => void originals.delete(copy)
}

export const isCopy = (dataDirectory: string): boolean => originals.has(dataDirectory)

export const withOriginalPaths = (text: string): string =>
  [...originals].reduce((result, [copy, original]) => result.split(copy).join(original), text)

export const namingOriginals = <A>(result: E.Either<Problem, A>): E.Either<Problem, A> =>
  E.isLeft(result) ? E.left({ ...result.left, message: withOriginalPaths(result.left.message) }) : result
