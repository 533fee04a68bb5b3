import * as E from 'fp-ts/lib/Either.js'
import type { DatabaseFailure } from '@hsmlab/ports'

export type AsyncResult<A> = Promise<E.Either<DatabaseFailure, A>>

export const failed = (message: string): E.Either<DatabaseFailure, never> => E.left({ _tag: 'DatabaseFailed', message })
