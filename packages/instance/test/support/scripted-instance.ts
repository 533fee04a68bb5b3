import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Chaos, SavedFaults } from '@hsmlab/operator'
import { memoryLogger } from '@hsmlab/ports/memory'
import { openMemoryLogs } from '../../src/data-folder/memory-logs.ts'
import type { ControlledServices } from '../../src/operator/open-operator-server.ts'
import { resetControl } from '../../src/reset/reset-control.ts'
import { openActivity } from '../../src/services/activity.ts'
import { folderWith } from './folders.ts'
import { right } from './results.ts'

export const NO_EVENTS = { emit: async () => true, onGone: () => undefined }

type Script = {
  lengths: Readonly<Record<string, number>> | undefined
  faults: SavedFaults['faults']
  whileClosing: () => unknown
}

/** The real checkpoints and resets of an instance without services. The test sets `script`, and reads what happened from `steps`. */
export const scriptedInstance = (t: ExecutionContext) => {
  const root = folderWith(t, { 'etc/file': 'saved' })
  const script: Script = { lengths: { kms: 1, controller: 1 }, faults: [], whileClosing: () => undefined }
  const steps: string[] = []
  const activity = openActivity(() => undefined)
  const control = resetControl(true, false)
  t.teardown(async () => void (await control.close()))
  const chaos: Pick<Chaos, 'restore'> = { restore: async ({ faults }) => void (script.faults = faults) }
  control.open({
    root,
    activity,
    logger: memoryLogger(),
    memory: right(openMemoryLogs(root)),
    hits: undefined,
    operator: {
      saveFaults: (by) => ({ faults: by === 'search' ? [] : script.faults, lastId: 0 }),
      detach: async () => undefined,
      attach: (_, prepare) => prepare(chaos as Chaos),
    },
    logLengths: async () => script.lengths && new Map(Object.entries(script.lengths)),
    takeSnapshots: async () => void steps.push('snapshots'),
    release: () => undefined,
    closeServices: async () => void (await script.whileClosing()),
    openServices: async (scope) => {
      steps.push(`restart ${scope}`)
      return E.right({} as ControlledServices)
    },
    untilReady: (wait) => wait(Promise.resolve()),
    requestStop: () => void steps.push('stop'),
  })
  const call = (method: 'checkpoint' | 'reset', name?: string) =>
    control.handlers[method](name === undefined ? {} : { name }, NO_EVENTS)
  const stepsOfReset = async (name?: string): Promise<ReadonlyArray<string>> => {
    steps.length = 0
    right(await call('reset', name))
    return steps.splice(0)
  }
  return { root, script, steps, activity, control, call, stepsOfReset }
}

export type ScriptedInstance = ReturnType<typeof scriptedInstance>

/** An instance right after its first reset, which always restarts all services. */
export const cleanInstance = async (t: ExecutionContext): Promise<ScriptedInstance> => {
  const instance = scriptedInstance(t)
  right(await instance.call('checkpoint'))
  t.deepEqual(await instance.stepsOfReset(), ['restart all'])
  return instance
}
