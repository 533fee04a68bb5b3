import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readNamedFile } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { type NoteKey, readVerifierKey } from '@hsmlab/transparency-log'
import { HASHES } from '../hashes.ts'

const { sha256 } = HASHES.primitives

/** Verifier keys by log name. `foundIn` is the default key file, if the user specified no key. */
export type TrustedKeys = Readonly<{ keys: ReadonlyMap<string, NoteKey>; foundIn?: string }>

const problem = (message: string): E.Either<Problem, never> => E.left({ code: 'KeyUnusable', message })

const keysIn = (text: string): ReadonlyMap<string, NoteKey> | undefined => {
  const keys = text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => readVerifierKey(sha256, line))
  const read = keys.flatMap((key) => (key === undefined ? [] : [[key.name, key] as const]))
  return read.length > 0 && read.length === keys.length ? new Map(read) : undefined
}

const readKeys = async (path: string): AsyncResult<ReadonlyMap<string, NoteKey>> => {
  const text = await readNamedFile(path)
  if (E.isLeft(text)) return problem(text.left)
  const keys = keysIn(text.right)
  return keys === undefined
    ? problem(`${path} has a line that is not a key of a log, such as hsmlab/hsm-…+01234567+…`)
    : E.right(keys)
}

/** `given` is a key or a file of keys. The default is the file `keys` beside the checked files. */
export const trustedKeys = async (
  given: string | undefined,
  paths: ReadonlyArray<string>,
): AsyncResult<TrustedKeys> => {
  const own = given === undefined ? undefined : keysIn(given)
  if (own !== undefined) return E.right({ keys: own })
  if (given?.includes('+') === true) return problem(`The key ${given} is damaged: its parts do not belong together.`)
  const near = paths
    .flatMap((path) => [path, dirname(path), dirname(dirname(path))])
    .map((folder) => join(folder, 'keys'))
  const foundIn = given ?? near.find((path) => existsSync(path))
  if (foundIn === undefined) {
    return problem('Name the key of the log with --key. hsmlab audit checkpoint prints it.')
  }
  const keys = await readKeys(foundIn)
  return E.isLeft(keys) ? keys : E.right({ keys: keys.right, ...(given === undefined ? { foundIn } : {}) })
}
