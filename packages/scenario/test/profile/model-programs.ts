import * as E from 'fp-ts/lib/Either.js'
import { callProfiler, watchCalls } from '@hsmlab/faults'
import type { CallDetails } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { mergedCauses } from '@hsmlab/protocol/local'
import type { Limit } from '../../src/profile/limits.ts'
import { type Measured, type Profile, profileOf } from '../../src/profile/profile.ts'

const START_MICROS = 1_800_000_000_000_000

/** A profiled service whose programs are models. `made` is the test's own list of the calls. */
export const profiled = async () => {
  let micros = START_MICROS
  const clock = { wallMicros: () => micros, monotonicMillis: () => 0, after: () => () => undefined }
  const profiler = callProfiler(clock)
  const { watch, recorder } = watchCalls('pkcs11', { clock, random: seededRandom(1) }, profiler)
  if (E.isLeft(await profiler.api.startProfile())) throw new Error('The profile did not start.')
  const made = new Map<string, number>()

  /** Each call takes 100 µs. */
  const call = (name: string, details: CallDetails = {}, code?: string, effect?: () => void): void => {
    made.set(name, (made.get(name) ?? 0) + 1)
    const { end } = watch.begin(name, details)
    micros += 100
    effect?.()
    end(code === undefined ? undefined : { code, message: 'the reason' })
  }
  const start = (program: string) => {
    const state = { program, sessions: 0, sessionKeys: 0 }
    const process = { state: () => state }
    const own = (name: string, effect?: () => void) => (): void => call(name, { process }, undefined, effect)
    own('C_Initialize')()
    return {
      open: own('C_OpenSession', () => (state.sessions += 1)),
      close: own('C_CloseSession', () => (state.sessions -= 1)),
      /** Closes the session that has all session keys. */
      closeWithKeys: own('C_CloseSession', () =>
        Object.assign(state, { sessions: state.sessions - 1, sessionKeys: 0 }),
      ),
      login: own('C_Login'),
      generate: own('C_GenerateKey', () => (state.sessionKeys += 1)),
      destroy: own('C_DestroyObject', () => (state.sessionKeys -= 1)),
      finalize: own('C_Finalize', () => Object.assign(state, { sessions: 0, sessionKeys: 0 })),
      find: (label: number) => call('C_FindObjectsInit', { process, fingerprint: () => label }),
      sign: (code?: string) => call('C_Sign', { process }, code),
      verify: (code?: string) => call('C_Verify', { process }, code),
      laterPart: () => call('C_Encrypt', { process, isLaterPart: true }),
      kill: () => watch.disconnected(process),
    }
  }
  return {
    made,
    start,
    profiler,
    recorder,
    aws: (name: string, input: number, code?: string) => call(name, { fingerprint: () => input }, code),
    sleep: (millis: number) => void (micros += millis * 1000),
    end: async (limits: ReadonlyArray<Limit> = [], command = 'model'): Promise<Profile & Measured> => {
      const ended = await profiler.api.endProfile()
      const run = {
        command,
        exitCode: 0,
        atMicros: START_MICROS,
        micros: micros - START_MICROS,
        refusals: mergedCauses([]),
      }
      const profile = profileOf(run, E.isLeft(ended) ? ended : E.right(ended.right.services), limits)
      if (profile.verdict === 'not-recorded') throw new Error(profile.reason)
      return profile
    },
  }
}

export type World = Awaited<ReturnType<typeof profiled>>

export const times = (count: number, run: (index: number) => void): void => {
  for (let index = 0; index < count; index += 1) run(index)
}
