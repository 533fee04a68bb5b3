import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl } from '@hsmlab/adapter-node/local'
import { type Fault, type LocalError, type ProgramCall, wholeRecording } from '@hsmlab/operator-api'
import type { Home } from '../support/instance.ts'

export type Operator = Readonly<{
  /** Replaces all active faults with these. */
  only: (...faults: ReadonlyArray<Fault>) => Promise<void>
  /** The calls that programs make during `work`. */
  record: (work: () => Promise<unknown>) => Promise<ReadonlyArray<ProgramCall>>
}>

/** A connection to the operator for one test. Injected faults are healed when the test ends. */
export const operatorOf = async (t: ExecutionContext, { data }: Home): Promise<Operator> => {
  const given = <A>(answer: E.Either<LocalError, A>): A =>
    E.isLeft(answer) ? t.fail(answer.left.message) : answer.right
  const { call, close } = given(await connectControl(data))
  t.teardown(async () => {
    await call('chaosHeal', {})
    close()
  })
  return {
    only: async (...faults) => {
      given(await call('chaosHeal', {}))
      for (const fault of faults) given(await call('chaosInject', { fault }))
    },
    record: async (work) => {
      given(await call('startRecording', {}))
      await work()
      given(await call('stopRecording', {}))
      return given(await wholeRecording((page) => call('recordedCalls', page))).calls
    },
  }
}

/** Formats each call like `C_Sign 2 OK`. */
export const addresses = (calls: ReadonlyArray<ProgramCall>): ReadonlyArray<string> =>
  calls.map(({ name, nth, result = '' }) => `${name} ${nth} ${result}`)
