import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { parseJson, type Tagged } from '@hsmlab/base'
import { LOCAL_ERROR, type LocalError } from '@hsmlab/operator-api'
import { isExhausted } from '../system/open-files.ts'
import { readFileIfAny } from './secret-file.ts'
import { systemReason } from './system-reason.ts'

export type ServiceKeysFailure =
  Tagged<'InstanceKeysMissing', { path: string }> | Tagged<'InstanceKeysDamaged', { path: string }>

/** Reads the file of one service's keys. */
export const readServiceKeys = async <A>(
  path: string,
  codec: t.Type<A, unknown>,
): Promise<E.Either<ServiceKeysFailure, A>> => {
  const json = await readFileIfAny(path)
  if (json === undefined) return E.left({ _tag: 'InstanceKeysMissing', path })
  const keys = codec.decode(parseJson(json))
  return E.isLeft(keys) ? E.left({ _tag: 'InstanceKeysDamaged', path }) : keys
}

/** Reads a file that may be missing. Fails with `damaged`, unless the process cannot open any file: the file may then be intact or absent. */
export const readOptionalRecord = async <A>(
  path: string,
  codec: t.Type<A, unknown>,
  damaged: LocalError,
): Promise<E.Either<LocalError, A | undefined>> => {
  try {
    const read = await readServiceKeys(path, codec)
    if (E.isRight(read)) return read
    return read.left._tag === 'InstanceKeysMissing' ? E.right(undefined) : E.left(damaged)
  } catch (cause) {
    if (!isExhausted(cause)) return E.left(damaged)
    return E.left({
      code: LOCAL_ERROR.tooManyOpenFiles,
      message: `hsmlab cannot look for ${path}: ${systemReason(cause)}.`,
    })
  }
}
