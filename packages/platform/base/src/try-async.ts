import * as E from 'fp-ts/lib/Either.js'

/** Like `E.tryCatch`, for asynchronous work: `toFailure` converts its exception or rejection. */
export const tryAsync = async <Failure, Result>(
  work: () => Promise<Result>,
  toFailure: (cause: unknown) => Failure,
): Promise<E.Either<Failure, Result>> => {
  try {
    return E.right(await work())
  } catch (cause) {
    return E.left(toFailure(cause))
  }
}
