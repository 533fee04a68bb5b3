import { rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { listenForValues, system, systemErrorMessage, type ValueConnection } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import type { Loan } from './borrow.ts'
import { type BorrowRequest, RUN_VARIABLE, type ToBorrower, type ToLender } from './loan-messages.ts'

/** Provides an instance for a request. `onWait` is called if the request has to wait for another loan. */
export type Lend = (request: BorrowRequest, onWait: () => void) => Promise<E.Either<Problem, Loan>>

export interface LoanServer {
  /** With these variables, test kits borrow their instances from this server. */
  readonly variables: Readonly<Record<string, string>>
  /** Ends all loans. */
  readonly close: () => Promise<void>
}

/** Serves one borrower until it returns the instance or disconnects, as it does when it is killed. */
const serveBorrower = async (borrower: ValueConnection<ToLender, ToBorrower>, lend: Lend): Promise<void> => {
  const { send, closed } = borrower
  let call: Loan['call'] | undefined
  const { promise: returned, resolve: onReturn } = Promise.withResolvers<void>()
  const requested = new Promise<BorrowRequest>((resolve) =>
    borrower.onValue((message) => {
      if (message.type === 'borrow') resolve(message)
      else if (message.type === 'return') onReturn()
      else void call?.(message.call).then((result) => send({ type: 'result', id: message.id, result }))
    }),
  )
  const request = await Promise.race([requested, closed])
  if (request === undefined) return
  const loan = await lend(request, () => send({ type: 'waiting' })).catch((cause: unknown) =>
    E.left({ code: 'StartFailed', message: systemErrorMessage(cause) }),
  )
  if (E.isLeft(loan)) return send({ type: 'failed', problem: loan.left })
  const { dataDirectory, variables, settingsFile, ended, end } = loan.right
  call = loan.right.call
  send({ type: 'lent', instance: { dataDirectory, variables, settingsFile } })
  void ended.then((crash) => crash && send({ type: 'crashed', crash }))
  await Promise.race([returned, closed, ended])
  await end()
}

/** Listens for test kits on a socket that belongs to `folder`. Left: the socket cannot be created. */
export const serveLoans = async (folder: string, lend: Lend): Promise<E.Either<Problem, LoanServer>> => {
  const path = system.sockets.pathOf(folder, 'run.sock', process.env['XDG_RUNTIME_DIR'])
  const serving = new Set<Promise<void>>()
  const listening = await listenForValues<ToLender, ToBorrower>(path, (borrower) => {
    const served = serveBorrower(borrower, lend).finally(() => {
      borrower.close()
      serving.delete(served)
    })
    serving.add(served)
  })
  if (E.isLeft(listening)) {
    const why = 'cause' in listening.left ? systemErrorMessage(listening.left.cause) : 'it is in use'
    return E.left({ code: 'SocketFailed', message: `The socket ${path} cannot be created: ${why}` })
  }
  return E.right({
    variables: { [RUN_VARIABLE]: path },
    close: async () => {
      await listening.right.close()
      await Promise.all(serving)
      // A path that is too long for a socket is replaced by one in a separate folder.
      if (system.sockets.areFiles && dirname(path) !== folder) await rm(dirname(path), { recursive: true, force: true })
    },
  })
}
