import * as E from 'fp-ts/lib/Either.js'
import { readNamedBytes } from '@hsmlab/adapter-node/local'
import { type Acceptance, readAccepted } from '@hsmlab/audit'
import type { Problem } from '@hsmlab/operator-api'
import { problemText } from '@hsmlab/user-files'

const PROBLEMS_MAX = 10

/** Reads the file of `--accepted`. `rules` defaults to those of `audit findings`. */
export const acceptedIn = async (
  file: string | undefined,
  rules?: ReadonlyArray<string>,
): Promise<E.Either<Problem, ReadonlyArray<Acceptance>>> => {
  if (file === undefined) return E.right([])
  const bytes = await readNamedBytes(file)
  if (E.isLeft(bytes)) return E.left({ code: 'AcceptedUnreadable', message: bytes.left })
  const read = readAccepted(bytes.right, rules)
  if (E.isRight(read)) return read
  return E.left({ code: 'AcceptedInvalid', message: problemText(file, read.left.slice(0, PROBLEMS_MAX)) })
}
