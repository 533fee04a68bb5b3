/**
 * The test of recovery that follows the load of an incident. A failed request alone does not tell a hiccup from an outage, so the test
 * applies one remedy after the other, and sees which one brings the program back: none, the end of the incident, or a restart.
 */

import { type IncidentStage, isProgramFailure, OK, type Result } from '@hsmlab/scenario/engine'
import type { Lab } from '../trial/lab.ts'
import { leaseWaiter } from '../trial/lease.ts'
import { type RecoveryLimits, untilServing } from '../trial/recovery.ts'
import type { Interruption } from '../trial/symptom.ts'

/** The methods reject with `LabFailure`. */
export type RecoveryStage = IncidentStage &
  Pick<Lab, 'pause'> &
  Readonly<{
    /** Reads the resources, and runs the user's check. */
    inspect: () => Promise<void>
    /** Keeps a server busy for the time of `--watch`, if the user has given one. */
    watch: () => Promise<void>
    /** Whether any request has failed so far. */
    hasFailed: () => boolean
    /** The number of calls so far that have got an error of the cluster. */
    clusterErrors: () => Promise<number>
  }>

/** A failure may have broken one session of a large pool, so this many times more requests must succeed after one. */
const POOL_FACTOR = 7

/** Resolves to an outage or a lost start. `undefined`: at most some requests were lost. */
export const testServer = async (stage: RecoveryStage, limits: RecoveryLimits): Promise<Interruption | undefined> => {
  const exits = () => stage.events().filter(({ isExit }) => isExit === true)
  let knownExits = 0
  const serve = async (): Promise<Partial<Result> | undefined> => {
    const { failure } = await untilServing(
      { ...stage, send: stage.call, hasExited: () => exits().length > knownExits },
      { ...limits, successes: limits.successes * (stage.hasFailed() ? POOL_FACTOR : 1) },
      true,
    )
    const exit = exits()[knownExits]
    return exit === undefined ? failure : { why: exit.text }
  }
  const restart = async (): Promise<Partial<Result> | undefined> => {
    knownExits = exits().length
    const why = await stage.restart()
    return why === OK ? serve() : { why }
  }
  const failedStart = stage.events().find((event) => isProgramFailure(event) && event.step?.action === 'restart')
  // A server that has not started is started again, as its supervisor would do.
  const resume = failedStart === undefined ? serve : restart
  if (failedStart === undefined) await stage.watch()
  const isHsmDown = await stage.isHsmDown()
  const during = isHsmDown ? await resume() : undefined
  // The load is timed, so a slow server may not have met the incident yet.
  for (let sent = 0; !isHsmDown && failedStart === undefined && sent < limits.successes; sent += 1)
    if ((await stage.call()).code !== OK) break
  await stage.heal()
  if (failedStart === undefined) await stage.watch()
  const after = await (isHsmDown && during === undefined ? serve() : resume())
  const last = after !== undefined && failedStart === undefined ? await restart() : after
  await stage.inspect()
  if (last !== undefined) return { _tag: 'for-good', result: after ?? last }
  if (after !== undefined) return { _tag: 'until-restart', result: after }
  if (during !== undefined) return { _tag: 'until-healed', result: during }
  const result = { why: failedStart?.step?.code ?? '' }
  return failedStart && { _tag: 'lost', count: 1, unit: 'start', result }
}

/** `hit`: the result of the last run since the fault began. Resolves to an outage. `undefined`: at most some runs were lost. */
export const testCommand = async (stage: RecoveryStage, hit: Result | undefined): Promise<Interruption | undefined> => {
  /** A run that fails although the cluster has refused nothing may be locked out by a lease of an earlier run. */
  const run = async (): Promise<Readonly<{ result: Result; isRefused: boolean }> | undefined> => {
    const before = await stage.clusterErrors()
    const result = await stage.call()
    return result.code === OK ? undefined : { result, isRefused: (await stage.clusterErrors()) > before }
  }
  const { code } = hit ?? (await stage.call())
  const during = code !== OK && (await stage.isHsmDown()) ? await run() : undefined
  await stage.heal()
  await stage.inspect()
  let after = await run()
  const retry = async (): Promise<string | undefined> => (after = await run())?.result.code
  // The client may need a moment longer than the HSMs.
  if (after?.isRefused === true) await retry()
  if (after?.isRefused === false) await leaseWaiter(stage.subject?.lease)(stage, after.result.code, retry, stage.signal)
  await stage.inspect()
  if (after !== undefined) return { _tag: 'for-good', result: after.result }
  return during?.isRefused === true ? { _tag: 'until-healed', result: during.result } : undefined
}
