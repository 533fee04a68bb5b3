import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'
import type { Loan } from '../private/borrow.ts'
import type { Host, PrivateOptions } from '../private/host.ts'
import { INSTANCE_ENDED } from '../private/pending-calls.ts'

/** Lends the instance that runs in `host`. `end` is called when the borrower returns it. */
export const loanOf = (host: Host, end: Loan['end']): E.Either<Problem, Loan> => {
  const instance = host.instance()
  return instance === undefined ? INSTANCE_ENDED : E.right({ ...instance, call: host.call, ended: host.exited, end })
}

/** Starts an instance in a new host, which is closed when the start fails or the loan ends. */
export const startLoan = async (host: Host, options: PrivateOptions): Promise<E.Either<Problem, Loan>> => {
  const started = await host.start(options)
  const loan = E.isLeft(started) ? started : loanOf(host, host.close)
  if (E.isLeft(loan)) await host.close()
  return loan
}
