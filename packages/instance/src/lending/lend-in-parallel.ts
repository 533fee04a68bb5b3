import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import { mutex } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import type { Loan } from '../private/borrow.ts'
import type { Host, PrivateOptions } from '../private/host.ts'
import { differences, furtherOptions, hasOwnState, type OwnOptions } from '../private/own-options.ts'
import type { Lend } from '../private/serve-loans.ts'
import { loanOf, startLoan } from './start-loan.ts'

/** A run: its instance, the options of that instance, and what it does with each further instance. */
export type LendingRun = Readonly<{
  host: Host
  options: PrivateOptions
  openHost: () => Host
  /** Starts to observe an instance. The result is called before that instance stops. */
  watch: (dataDirectory: string) => Promise<E.Either<Problem, () => Promise<void>>>
}>

type LoanResult = E.Either<Problem, Loan>

const CHECKPOINT = { name: 'loan' }

/**
 * The policy of `hsmlab run`. The first borrower without options of its own gets the run's instance, which is reset when it is returned.
 * Every other borrower gets a further instance at once. That instance starts from the state that the run's instance had before the loan.
 */
export const lendInParallel = ({ host, options, openHost, watch }: LendingRun): Lend => {
  let isLent = false
  /** The saved checkpoint of the present loan, once a further instance has needed it. */
  let stateBeforeLoan: string | undefined
  let saves = 0
  /** Only one step at a time uses the run's instance. */
  const inTurn = mutex()

  const takeCheckpoint = async (): Promise<boolean> =>
    E.isRight(await withControl(host.dataDirectory, ({ call }) => call('checkpoint', CHECKPOINT)))

  const savedState = async (): Promise<E.Either<Problem, string>> => {
    if (stateBeforeLoan !== undefined) return E.right(stateBeforeLoan)
    const file = join(host.folder, `state-${(saves += 1)}`)
    const checkpoint = isLent || (await takeCheckpoint()) ? CHECKPOINT.name : undefined
    // Imported lazily, because most runs lend no second instance.
    const { saveState } = await import('../saved-state/save.ts')
    const saved = await saveState({ dataDirectory: host.dataDirectory, file, checkpoint })
    if (E.isLeft(saved)) return saved
    if (isLent) stateBeforeLoan = file
    return E.right(file)
  }

  const takeBack = (): Promise<void> =>
    inTurn(async () => {
      const reset = await withControl(host.dataDirectory, ({ call }) => call('reset', CHECKPOINT))
      // An instance with the leftovers of a suite is not lent again.
      if (E.isLeft(reset)) return
      isLent = false
      stateBeforeLoan = undefined
    })

  /** `undefined`: the instance is lent already, or it cannot be reset. */
  const lendOwnInstance = async (): Promise<LoanResult | undefined> => {
    if (isLent || !(await takeCheckpoint())) return undefined
    const loan = loanOf(host, takeBack)
    isLent = E.isRight(loan)
    return loan
  }

  const lendFurtherInstance = async (own: OwnOptions): Promise<LoanResult> => {
    const state = hasOwnState(own) ? E.right(undefined) : await inTurn(savedState)
    if (E.isLeft(state)) return state
    // A run that started from a saved state has its Region from there, and not from its options.
    const region = host.instance()?.variables.find(({ name }) => name === 'AWS_REGION')?.value
    const isNew = options.stateFile !== undefined && (state.right ?? own.stateFile ?? own.keptFolder) === undefined
    const ofRun = isNew && region !== undefined ? { ...options, regions: [region] } : options
    const sinceMicros = Date.now() * 1000
    const loan = await startLoan(openHost(), furtherOptions(ofRun, own, state.right))
    if (E.isLeft(loan)) return loan
    const collect = await watch(loan.right.dataDirectory)
    const end = async (): Promise<void> => {
      try {
        if (E.isRight(collect)) await collect.right()
        const { dataDirectory } = loan.right
        // If the run's instance has stopped, nobody can ask it for findings.
        void (await withControl(host.dataDirectory, ({ call }) =>
          call('recordInstance', { dataDirectory, sinceMicros }),
        ))
      } finally {
        await loan.right.end()
      }
    }
    if (E.isRight(collect)) return E.right({ ...loan.right, end })
    await end()
    return collect
  }

  return async (request) => {
    const own = differences(request.options, options)
    return (Object.keys(own).length === 0 ? await inTurn(lendOwnInstance) : undefined) ?? lendFurtherInstance(own)
  }
}
