import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import type { FileProblem } from '@hsmlab/user-files'
import { readJson } from '@hsmlab/user-files/json'
import { problemOf } from './document.ts'

/** Parses and decodes a document. Returns the first error as Left, with its line number counted from 1. */
export const readDocument = <A>(codec: t.Type<A>, text: string): E.Either<FileProblem, A> => {
  const json = readJson(text)
  if (E.isLeft(json)) return json
  const read = codec.decode(json.right.value)
  if (E.isRight(read)) return read
  const { path, message } = problemOf(read.left)
  return E.left({ line: json.right.lineAt(path), message })
}
