import * as E from 'fp-ts/lib/Either.js'

/** Cleanup functions, in the order in which their resources were opened. */
export type Closers = Array<() => Promise<unknown>>

/**
 * Closes in reverse order of opening: the sockets and listeners first, then the services behind them. It empties the list, including
 * entries that are added meanwhile.
 */
export const closeAll = async (closers: Closers): Promise<void> => {
  for (let close = closers.pop(); close !== undefined; close = closers.pop()) await close()
}

/** A reset or a stop gives up on services that have not closed after this time. Their logs recover as after a crash. */
export const CLOSE_MILLIS_MAX = 15_000

/** Closes everything that a failed start has opened, and returns the failure. */
export const abandon = async <Failure>(closers: Closers, failure: Failure): Promise<E.Either<Failure, never>> => {
  await closeAll(closers)
  return E.left(failure)
}
