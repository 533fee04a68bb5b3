import * as E from 'fp-ts/lib/Either.js'
import { watchCalls } from '@hsmlab/faults'
import { mergedCauses } from '@hsmlab/operator-api'
import type { CallDetails } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { callProfiler, type CallProfiler } from '../src/counting/call-profiler.ts'
import type { Limit } from '../src/rules/limits.ts'
import { type ProfileFigures, type Profile, profileOf } from '../src/rules/profile.ts'

const START_MICROS = 1_800_000_000_000_000

/** A run with profiled instances, whose programs are models. `made` is the test's own list of the calls. */
export const profiled = async (instanceCount = 1) => {
  let micros = START_MICROS
  const clock = { wallMicros: () => micros, monotonicMillis: () => 0, after: () => () => undefined }
  const open = (profiler: CallProfiler) => ({
    profiler,
    ...watchCalls('pkcs11', { clock, random: seededRandom(1) }, profiler),
  })
  const instances = Array.from({ length: instanceCount }, () => open(callProfiler(clock)))
  for (const { profiler } of instances)
    if (E.isLeft(await profiler.api.startProfile())) throw new Error('The profile did not start.')
  /** The instance that gets the next calls. */
  let index = 0
  const current = () => instances[index] ?? open(callProfiler(clock))
  const made = new Map<string, number>()

  /** Each call takes 100 µs. */
  const call = (name: string, details: CallDetails = {}, code?: string, effect?: () => void): void => {
    if (details.isReplayed !== true) made.set(name, (made.get(name) ?? 0) + 1)
    const { end } = current().watch.begin(name, details)
    micros += 100
    effect?.()
    end(code === undefined ? undefined : { code, message: 'the reason' })
  }
  /** `replays`: the calls with which the library of a running program connects again, instead of its C_Initialize. */
  const start = (program: string, replays?: ReadonlyArray<string>) => {
    const state = { program, sessions: 0, sessionKeys: 0 }
    let unusable = 0
    const takeUnusableKeys = (): Record<string, number> => {
      const count = unusable
      unusable = 0
      return count === 0 ? {} : { C_CreateObject: count }
    }
    const process = { state: () => ({ ...state, program: { program: state.program } }), takeUnusableKeys }
    const own = (name: string, effect?: () => void) => (): void => call(name, { process }, undefined, effect)
    if (replays === undefined) own('C_Initialize')()
    for (const name of replays ?? []) call(name, { process, isReplayed: true, fingerprint: () => 0 })
    return {
      open: own('C_OpenSession', () => (state.sessions += 1)),
      close: own('C_CloseSession', () => (state.sessions -= 1)),
      /** Closes a session with this many keys. Another thread's call ends in the meantime. */
      closeWithKeys: (keys: number) => {
        made.set('C_CloseSession', (made.get('C_CloseSession') ?? 0) + 1)
        const { end } = current().watch.begin('C_CloseSession', { process })
        Object.assign(state, { sessions: state.sessions - 1, sessionKeys: state.sessionKeys - keys })
        own('C_GetInfo')()
        end(undefined)
      },
      closeAll: own('C_CloseAllSessions', () => Object.assign(state, { sessions: 0, sessionKeys: 0 })),
      importUnusable: own('C_CreateObject', () => (unusable += 1)),
      login: own('C_Login'),
      generate: own('C_GenerateKey', () => (state.sessionKeys += 1)),
      destroy: own('C_DestroyObject', () => (state.sessionKeys -= 1)),
      finalize: own('C_Finalize', () => Object.assign(state, { sessions: 0, sessionKeys: 0 })),
      find: (label: number) => call('C_FindObjectsInit', { process, fingerprint: () => label }),
      sign: (code?: string) => call('C_Sign', { process }, code),
      verify: (code?: string) => call('C_Verify', { process }, code),
      laterPart: () => call('C_Encrypt', { process, isLaterPart: true }),
      kill: () => current().watch.disconnected(process),
    }
  }
  return {
    made,
    start,
    get profiler() {
      return current().profiler
    },
    get recorder() {
      return current().recorder
    },
    /** Calls `run` for each instance, which gets the calls of `run`. */
    inEachInstance: (run: (index: number) => void) => {
      const before = index
      for (index = 0; index < instanceCount; index += 1) run(index)
      index = before
    },
    use: (instance: number) => void (index = instance),
    reset: () => {
      current().close()
      instances[index] = open(current().profiler)
    },
    aws: (name: string, input: number, code?: string) => call(name, { fingerprint: () => input }, code),
    sleep: (millis: number) => void (micros += millis * 1000),
    end: async (limits: ReadonlyArray<Limit> = [], command = 'model'): Promise<Profile & ProfileFigures> => {
      const ended = E.sequenceArray(await Promise.all(instances.map(({ profiler }) => profiler.api.endProfile())))
      const run = {
        command,
        exitCode: 0,
        atMicros: START_MICROS,
        micros: micros - START_MICROS,
        refusals: mergedCauses([]),
        rulesOff: [],
      }
      const profile = profileOf(
        run,
        E.isLeft(ended) ? ended : E.right(ended.right.flatMap(({ services }) => services)),
        limits,
      )
      if (profile.verdict === 'not-recorded') throw new Error(profile.reason)
      return profile
    },
  }
}

export type World = Awaited<ReturnType<typeof profiled>>

export const times = (count: number, run: (index: number) => void): void => {
  for (let index = 0; index < count; index += 1) run(index)
}
