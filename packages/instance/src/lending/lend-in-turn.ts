import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import type { Host, PrivateOptions } from '../private/host.ts'
import { differences } from '../private/own-options.ts'
import type { Lend } from '../private/serve-loans.ts'
import { loanOf } from './start-loan.ts'

export interface TurnLender {
  readonly lend: Lend
  /** They tell the test kits that borrowers take turns. A runner whose workers wait for each other must then use only one. */
  readonly variables: Readonly<Record<string, string>>
  /** Makes the present state the one that later borrowers get. */
  readonly keepState: () => void
}

const CHECKPOINT = { name: 'loan' }

const OTHER_OPTIONS = E.left({
  code: 'OptionsDiffer',
  message:
    'The suite asks for an instance with options that hsmlab chaos explore was not given. It uses one instance, so give the same options to hsmlab chaos explore, or put them in hsmlab.yaml.',
})
const SECOND_INSTANCE = E.left({
  code: 'InstanceInUse',
  message:
    'This process asks for a second instance, but hsmlab chaos explore uses only one. Stop the first one before you start another, or leave this test out.',
})

/**
 * The policy of `hsmlab chaos explore`, whose faults and evaluation need a single instance: borrowers take turns. The instance is reset
 * before each further loan and not after the last one, so that the search sees what the program did.
 */
export const lendInTurn = (host: Host, options: PrivateOptions): TurnLender => {
  /** The processes that have the instance, or wait for it. */
  const suites = new Set<number>()
  let lastReturned: Promise<void> = Promise.resolve()
  let hasCheckpoint = false
  return {
    variables: { HSMLAB_RUN_IN_TURN: 'true' },
    keepState: () => void (hasCheckpoint = false),
    lend: async ({ options: own, suite }, onWait) => {
      // The search checks the hits of its own faults.
      const wanted = { ...own, requireHit: undefined }
      if (Object.keys(differences(wanted, { ...options, ...options.stateOrigin })).length > 0) return OTHER_OPTIONS
      if (suites.has(suite)) return SECOND_INSTANCE
      if (suites.size > 0) onWait()
      suites.add(suite)
      const turn = lastReturned
      let passOn = (): void => undefined
      lastReturned = new Promise((resolve) => (passOn = resolve))
      const end = async (): Promise<void> => {
        suites.delete(suite)
        passOn()
      }
      await turn
      const method = hasCheckpoint ? 'reset' : 'checkpoint'
      const fresh = await withControl(host.dataDirectory, ({ call }) => call(method, CHECKPOINT))
      hasCheckpoint ||= E.isRight(fresh)
      const loan = E.isLeft(fresh) ? fresh : loanOf(host, end)
      if (E.isLeft(loan)) await end()
      return loan
    },
  }
}
