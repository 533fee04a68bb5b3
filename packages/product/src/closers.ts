import * as E from 'fp-ts/lib/Either.js'

/** Cleanup functions, in the order in which their resources were opened. */
export type Closers = Array<() => Promise<unknown>>

/** Closes in reverse order of opening: the sockets and listeners first, then the services behind them. */
export const closeAll = async (closers: Closers): Promise<void> => {
  for (const close of [...closers].reverse()) await close()
}

/** Closes everything that a failed start has opened, and returns the failure. */
export const abandon = async <Failure>(closers: Closers, failure: Failure): Promise<E.Either<Failure, never>> => {
  await closeAll(closers)
  return E.left(failure)
}
