import type { Commands } from '../command/commands.ts'
import { runCheck } from '../command/user-commands.ts'
import { AGREEMENT_MILLIS_MAX } from '../file/scenario.ts'
import { INTERRUPTED, type Recorder } from '../load/samples.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { untilAgreed } from './agreement.ts'
import { statusOf } from './prepare.ts'
import type { IncidentStage } from './search-port.ts'
import { type Load, reconfigure } from './start-load.ts'
import type { Timeline } from './timeline.ts'

/** The load and the timeline exist only after the stage, so it gets functions that return them. */
type StageDeps = Pick<IncidentStage, 'scenario' | 'subject' | 'events' | 'now' | 'signal'> &
  Readonly<{
    instance: RunningInstance
    isFresh: boolean
    commands: Commands
    load: () => Load | undefined
    timeline: () => Timeline
    recorder: Recorder
    onPhase: (text: string) => void
  }>

/** Gives access to the user's program outside the load. `convergedMillis`: how long the HSMs took after `heal`, if they converged. `healFaults` does not wait for them. */
export type Stage = IncidentStage &
  Readonly<{ convergedMillis: () => number | undefined; healFaults: () => Promise<void> }>

export const stageOf = ({
  instance,
  isFresh,
  commands,
  load,
  timeline,
  recorder,
  onPhase,
  ...facts
}: StageDeps): Stage => {
  const { scenario, subject, now, signal } = facts
  const { check, convergence = AGREEMENT_MILLIS_MAX } = scenario
  let healed: Promise<void> | undefined
  let convergedMillis: number | undefined
  let faultsHealed: Promise<void> | undefined
  const healFaults = (): Promise<void> => {
    if (faultsHealed === undefined) onPhase('heal')
    return (faultsHealed ??= timeline().healOwn())
  }
  const heal = async (): Promise<void> => {
    await healFaults()
    onPhase('convergence')
    const hasNoHsm = (await statusOf(instance))?.clusters[0]?.hsms.length === 0
    if (convergence !== 'none' && !hasNoHsm)
      convergedMillis = await untilAgreed(instance, signal.aborted ? 0 : convergence, new AbortController().signal)
  }
  return {
    ...facts,
    healFaults,
    heal: () => (healed ??= heal()),
    convergedMillis: () => convergedMillis,
    call: async () => {
      const at = now()
      const result = (signal.aborted ? undefined : await load()?.call()) ?? { code: INTERRUPTED }
      // The assertions of a scenario with its own clients are about its load alone.
      if (subject !== undefined && at > 0 && result.code !== INTERRUPTED)
        recorder.record({ client: 0, at, millis: now() - at, ...result })
      return result
    },
    restart: async () => (signal.aborted ? undefined : load()?.take('restart')) ?? INTERRUPTED,
    check: async (timeoutMillis) => {
      if (check === undefined || signal.aborted) return undefined
      await reconfigure(commands, scenario)
      return runCheck(commands, check, timeoutMillis)
    },
    isHsmDown: async () => {
      const hsms = (await statusOf(instance))?.clusters[0]?.hsms ?? []
      // hsmlab does not know the faults of docker, and its controller takes a few seconds to detect them.
      const isAway = hsms.some(
        ({ chaos, state, digest }) =>
          chaos !== 'none' || state !== 'ACTIVE' || (instance.containers !== undefined && digest === undefined),
      )
      return (
        isAway &&
        timeline()
          .spans()
          .some(({ to }) => to === undefined)
      )
    },
    // If the clock does not move, a lease by that clock only looks longer.
    forwardClock: async (millis) => void (isFresh && (await instance.forward(millis))),
  }
}
