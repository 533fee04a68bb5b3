import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type InstanceAddress, isRemote, withControl } from '@hsmlab/adapter-node/local'
import { type ContentCache, resourcesOf, type ResourceState } from '@hsmlab/audit'
import { type AsyncResult, type Problem, readFault, type SuiteEvent, wholeRecording } from '@hsmlab/operator-api'
import { usageOf, warningsOf, withMissingWaits } from '@hsmlab/profile'
import { isAgreed, plainLine, poll, withOneCluster } from '@hsmlab/scenario/engine'
import { type Lab, LabFailure } from '../trial/lab.ts'
import { readUserFiles } from './setup-files.ts'
import type { SuiteInstance } from './suite.ts'

/** An HSM that was killed needs a moment to start again before its log can be read. */
const RESTART_MILLIS_MAX = 60_000

const FOLLOWING_ENDED = { code: 'SuiteNotFollowed', message: 'The suite continued before its state was read.' }

/** Words the error so that it cannot be mistaken for a finding about the user's program. */
export const required = async <A>(step: string, result: AsyncResult<A>): Promise<A> => {
  const settled = await result
  if (E.isRight(settled)) return settled.right
  const { code, message } = settled.left
  throw new LabFailure({ code, message: `hsmlab could not ${step}. This is not a failure of your program. ${message}` })
}

/** The operator's calls that a search needs. The methods reject with `LabFailure`. */
export type InstanceAccess = SuiteInstance &
  Pick<Lab, 'profile' | 'forwardClock'> &
  Readonly<{
    /** Passes a suite's events to `see`. The returned function ends this, and rejects if an event was not handled. */
    follow: (see: (event: SuiteEvent) => Promise<void>) => Promise<() => Promise<void>>
  }>

/** A failed profile is only a warning, so that it cannot change the result of the search. */
export const startProfile = async (address: InstanceAddress): ReturnType<Lab['profile']> => {
  const started = await withControl(address, ({ call }) => call('startProfile', {}))
  return async () => {
    const ended = E.isLeft(started) ? started : await withControl(address, ({ call }) => call('endProfile', {}))
    if (E.isLeft(ended))
      return { warnings: [`The clean run could not be profiled. ${ended.left.message}`], held: undefined }
    const usage = usageOf(withMissingWaits(ended.right.services))
    const most = (name: 'heldSessions' | 'heldSessionKeys'): number =>
      Math.max(0, ...usage.programs.flatMap(({ [name]: { left, atReset } }) => [left, atReset]))
    return {
      warnings: warningsOf(usage).map(({ rule, evidence, advice }) => `${plainLine(evidence)} ${advice} (${rule})`),
      held: { sessions: most('heldSessions'), sessionKeys: most('heldSessionKeys') },
    }
  }
}

const follow =
  (dataDirectory: string): InstanceAccess['follow'] =>
  async (see) => {
    const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
    const { promise: stopped, resolve: stop } = Promise.withResolvers<E.Either<Problem, void>>()
    const failures: unknown[] = []
    let handling: Promise<unknown> = Promise.resolve()
    const ended = withControl(dataDirectory, ({ call }) => {
      const streamed = call('followSuite', {}, (event) => {
        if (event.type === 'following') return begin()
        // A connection serves one call at a time, so the answer needs its own.
        handling = see(event)
          .catch((error: unknown) => failures.push(error))
          .then(() =>
            required(
              'let the suite continue',
              withControl(dataDirectory, (other) => other.call('continueSuite', {})),
            ),
          )
          .catch((error: unknown) => failures.push(error))
      })
      // An error is no failure of the search: an instance that cannot be reset has nothing to follow.
      return Promise.race([
        stopped,
        streamed.then((result) => (E.isLeft(result) ? E.right(undefined) : E.left(FOLLOWING_ENDED))),
      ])
    })
    // A failure is reported at the end.
    void (await Promise.race([begun, ended]))
    return async () => {
      await handling
      stop(E.right(undefined))
      await required('follow the test suite', ended)
      if (failures.length > 0) throw failures[0]
    }
  }

/** Reads the resources of an instance, with the user's files if it runs on this machine. Rejects with `LabFailure`. */
export const readResources = async (
  address: InstanceAddress,
  contents: ContentCache,
  signal: AbortSignal,
): Promise<ResourceState> => {
  const options = { contents, files: isRemote(address) ? new Map<string, undefined>() : await readUserFiles(address) }
  const read = await poll(RESTART_MILLIS_MAX, signal, async () => {
    const resources = await resourcesOf(address, options)
    return E.isRight(resources) ? resources.right : undefined
  })
  return read ?? required('read its event logs', resourcesOf(address, options))
}

export const instanceAccess = (dataDirectory: string, contents: ContentCache, signal: AbortSignal): InstanceAccess => {
  const control = <A>(step: string, use: (client: ControlClient) => Promise<E.Either<Problem, A>>): Promise<A> =>
    required(step, withControl(dataDirectory, use))
  let hasOutage = false
  /** A check or a second run needs the HSMs that an outage has taken away. */
  const heal = async ({ call }: ControlClient): AsyncResult<unknown> => {
    const healed = await call('chaosHeal', { by: 'search' })
    if (E.isLeft(healed) || !hasOutage) return healed
    hasOutage = false
    const isBack = await poll(
      RESTART_MILLIS_MAX,
      signal,
      async () => E.exists(isAgreed)(E.map(withOneCluster)(await call('status', {}))) || undefined,
    )
    return isBack === true ? healed : E.left({ code: 'HsmNotBack', message: 'An HSM did not come back.' })
  }
  return {
    inject: (faults) =>
      control('inject a fault', async (client): AsyncResult<undefined> => {
        for (const { members, isOutage = false } of faults) {
          hasOutage ||= isOutage
          const fault = readFault(members)
          if (E.isLeft(fault)) return E.left({ code: 'InvalidArgument', message: fault.left })
          const injected = await client.call('chaosInject', { fault: fault.right, by: 'search' })
          if (E.isLeft(injected)) return injected
        }
        const started = await client.call('startRecording', {})
        return E.isLeft(started) ? started : E.right(undefined)
      }),
    heal: async () => void (await control('heal its faults', heal)),
    healOthers: async () =>
      void (await control("heal the suite's faults", ({ call }) => call('chaosHeal', { source: 'search' }))),
    recording: async () => {
      const { calls, dropped } = await control('read the recorded calls', ({ call }) =>
        wholeRecording((page) => call('recordedCalls', page)),
      )
      // The search addresses each call by its number.
      return { calls: calls.filter(({ nth }) => nth > 0), dropped }
    },
    resources: () => readResources(dataDirectory, contents, signal),
    forwardClock: async (millis) =>
      void (await control('move its clock', ({ call }) => call('clockForward', { millis }))),
    profile: () => startProfile(dataDirectory),
    follow: follow(dataDirectory),
  }
}
