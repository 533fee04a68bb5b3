import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type InstanceAddress, readResetRecord } from '@hsmlab/adapter-node/local'
import type { AsyncResult, ResetRecord } from '@hsmlab/operator-api'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { instanceClock } from '../replay/instance-clock.ts'
import type { HasResets } from './resets.ts'

export const askResetRecord = async ({ call }: Pick<ControlClient, 'call'>): AsyncResult<ResetRecord | undefined> => {
  const answer = await call('resetRecord', {})
  return E.isRight(answer) ? E.right(answer.right.record) : answer
}

/** The resets of a running or stopped instance, for the views that do not read all logs. */
export const instanceResets = async (instance: InstanceAddress): AsyncResult<HasResets> => {
  const record = await withRunningOrStopped(instance, askResetRecord, readResetRecord)
  if (E.isLeft(record)) return record
  if (record.right === undefined) return E.right({})
  const { resets } = record.right
  const clock = await instanceClock(instance)
  // The views have their own notice of an unreadable clock.
  if (E.isLeft(clock)) return E.right({ resets })
  const { fromMachine } = clock.right
  return E.right({
    resets: { ...resets, fromMicros: fromMachine(resets.fromMicros), toMicros: fromMachine(resets.toMicros) },
  })
}
