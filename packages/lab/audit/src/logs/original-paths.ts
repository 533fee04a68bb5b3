import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'

/** `path`: the source of a copy. `files`: the folder of its files, such as `data` in an archive. `isBackup`: hsmlab cannot start on it. */
type Original = Readonly<{ path: string; files: string; isBackup: boolean }>

/** The temporary copies that this process reads. */
const originals = new Map<string, Original>()

/** Lets results name `original` instead of `copy`, until the returned function is called. */
export const registerCopy = (copy: string, original: Original): (() => void) => {
  originals.set(copy, original)
  return () => void originals.delete(copy)
}

export const isCopy = (dataDirectory: string): boolean => originals.has(dataDirectory)

/** A hint that starts or repairs an instance, or its replacement if this process reads a backup. */
export const unlessBackup = (
  hint: string,
  replacement = 'Keep this backup as it is, and look for another copy.',
): string => ([...originals.values()].some(({ isBackup }) => isBackup) ? replacement : hint)

export const withOriginalPaths = (text: string): string =>
  [...originals].reduce(
    (result, [copy, { path, files }]) =>
      result.split(copy).reduce((before, rest) => before + (/^[\\/]/.test(rest) ? files : path) + rest),
    text,
  )

export const namingOriginals = <A>(result: E.Either<Problem, A>): E.Either<Problem, A> =>
  E.isLeft(result) ? E.left({ ...result.left, message: withOriginalPaths(result.left.message) }) : result
