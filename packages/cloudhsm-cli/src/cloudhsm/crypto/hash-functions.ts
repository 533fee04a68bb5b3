import * as E from 'fp-ts/lib/Either.js'
import { HASHES, type HashName } from '@hsmlab/crypto'
import type { CliArguments } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'

/** The values of `--hash-function`, which are also OpenSSL's names. */
export const HASH_FUNCTIONS = {
  sha1: 'SHA-1',
  sha224: 'SHA-224',
  sha256: 'SHA-256',
  sha384: 'SHA-384',
  sha512: 'SHA-512',
} as const satisfies Readonly<Record<string, HashName>>
export type HashFunction = keyof typeof HASH_FUNCTIONS

const isHashFunction = (name: string): name is HashFunction => Object.hasOwn(HASH_FUNCTIONS, name)

export const hashFunctionOf = (args: CliArguments): E.Either<string, HashFunction> => {
  const name = textOf(args, 'hash-function') ?? ''
  return isHashFunction(name) ? E.right(name) : E.left('Invalid value for --hash-function')
}

/** `CKM_` and `CKG_` values of `--hash-function` and `--mgf`, which must use the same hash. */
export const hashAndMgf = (args: CliArguments): E.Either<string, Readonly<{ hash: number; mgf: number }>> => {
  const name = hashFunctionOf(args)
  if (E.isLeft(name)) return name
  if (textOf(args, 'mgf') !== `mgf1-${name.right}`) {
    return E.left('The mask generation function must be of the same hash as --hash-function')
  }
  const { mechanism, mgf } = HASHES[HASH_FUNCTIONS[name.right]]
  return E.right({ hash: mechanism, mgf })
}
