import * as E from 'fp-ts/lib/Either.js'
import type { ControlMethods, Fault, LocalHandlers } from '@hsmlab/operator-api'
import { UP } from '../commands.ts'
import { type Action, ACTIONS_MAX, type Link, whichOf, writeAction } from './link.ts'
import { renewKeysForever, signForever } from './programs.ts'
import { refuse, type SimulatedClusterOptions, startSimulatedCluster } from './simulated-cluster.ts'

/** A simulated cluster that implements the operator's methods. */
export interface SimulatedRegion {
  readonly handlers: LocalHandlers<ControlMethods>
  /** Advances time to a whole number of milliseconds since the cluster was ready, and runs the actions that are due. */
  readonly advanceTo: (millis: number) => Promise<void>
  readonly nowMillis: () => number
  /** The cluster's current time, in microseconds of Unix time. */
  readonly nowMicros: () => number
}

export type RegionOptions = Omit<SimulatedClusterOptions, 'seed'> &
  Readonly<{
    link: Pick<Link, 'seed' | 'actions'>
    /** Called for each user action that was not in the link. */
    onAction: (action: Action) => void
    /** Called with a message for each action of the link that was refused. */
    onProblem: (problem: string) => void
  }>

const FULL = E.left({
  code: 'LinkFull',
  message: `The link of this page holds ${ACTIONS_MAX} actions. Begin another history, or open a terminal: ${UP}`,
})

/** Runs the simulation that a link describes. The same disks, seed and actions give the same history. */
export const openRegion = async ({
  link,
  onAction,
  onProblem,
  ...options
}: RegionOptions): Promise<SimulatedRegion> => {
  const { clock, chaos, handlers, application } = await startSimulatedCluster({ ...options, seed: link.seed })
  // Whole milliseconds ensure that an action runs at the same time, however often the simulation paused before it.
  const readyAt = Math.ceil(clock.monotonicMillis())
  await clock.advance(readyAt - clock.monotonicMillis())
  void signForever(application('app-1'), clock, 'orders')
  void renewKeysForever(application('app-2'), clock, 'archive')

  const nowMillis = (): number => clock.monotonicMillis() - readyAt
  const passTo = (millis: number): Promise<void> => clock.advance(Math.max(0, millis - nowMillis()))

  const inject = (fault: Fault, forMillis: number | undefined) =>
    ['call', 'aws', 'replace-hsm', 'slow-join', 'slow-activation'].includes(fault.fault)
      ? refuse()
      : chaos.inject(fault, forMillis)

  const repeat = async (action: Action): Promise<void> => {
    const done = await ('heal' in action ? chaos.heal(whichOf(action.heal)) : inject(action.fault, action.forMillis))
    if (E.isLeft(done)) onProblem(`“${writeAction(action)}” was refused. ${done.left.message}`)
  }

  const planned: Action[] = [...link.actions]
  /** Pending user actions. They run at the next pause of the simulation. */
  const requests: Array<() => void> = []
  let count = planned.length

  /** Waits for the next pause, and records the action at that time. Returns false if the link is full. */
  const noted = (actionAt: (atMillis: number) => Action): Promise<boolean> =>
    new Promise((resolve) => {
      requests.push(() => {
        if (count >= ACTIONS_MAX) return resolve(false)
        count += 1
        onAction(actionAt(nowMillis()))
        resolve(true)
      })
    })

  return {
    nowMillis,
    nowMicros: clock.wallMicros,
    advanceTo: async (millis) => {
      for (const each of requests.splice(0)) each()
      for (let next = planned[0]; next !== undefined && next.atMillis <= millis; next = planned[0]) {
        planned.shift()
        await passTo(next.atMillis)
        void repeat(next)
      }
      await passTo(millis)
    },
    handlers: {
      ...handlers,
      chaosInject: async ({ fault, forMillis }) => {
        const lasts = forMillis === undefined ? {} : { forMillis }
        return (await noted((atMillis) => ({ atMillis, fault, ...lasts }))) ? inject(fault, forMillis) : FULL
      },
      chaosHeal: async (which) => {
        const heal = which.id ?? which.what ?? 'all'
        return (await noted((atMillis) => ({ atMillis, heal }))) ? chaos.heal(which) : FULL
      },
    },
  }
}
