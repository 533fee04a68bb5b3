import * as E from 'fp-ts/lib/Either.js'
import {
  type AppendRefusal,
  type LogOwner,
  type OpenFailure,
  type Salvaged,
  type SalvageEnv,
  salvageLog,
  writeLog,
} from '@hsmlab/event-store'
import type { DiskReplacement } from '@hsmlab/ports'
import { emptyBatchAfter, timeOfBatch } from './event-fold.ts'

/**
 * `lost`: batches of events that could not be read. They were written after `from` and before `to`, in microseconds; `to` is left
 * out where nothing sound follows them. `isLossUnknown`: more may be missing at the end. `length`: of the new log.
 * `keptIn`: where the damaged files are.
 */
export type Salvage = Readonly<{
  lost: number
  isLossUnknown: boolean
  from: number
  to?: number
  length: number
  keptIn: string
}>

/**
 * Makes a new log of events from all that is sound of a damaged one; `replacement.finish` puts it in its place. An empty batch
 * stands for each that is lost, so that trails find their place.
 */
export const salvageEvents = async (
  env: SalvageEnv & Readonly<{ replacement: DiskReplacement }>,
  owner: LogOwner,
): Promise<E.Either<OpenFailure | AppendRefusal, Salvage>> => {
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return salvaged
  const { records, isLossUnknown } = salvaged.right
  const begun = await env.replacement.begin()()
  if (E.isLeft(begun)) return begun
  const { disk, keptIn } = begun.right
  let [lost, from] = [0, 0]
  let to: number | undefined
  let before: Uint8Array | undefined
  const payloadOf = (each: Salvaged): Uint8Array => {
    before = each.sound ? each.payload : emptyBatchAfter(before)
    const at = timeOfBatch(before)
    if (lost === 0) from = at
    if (!each.sound) [lost, to] = [lost + 1, undefined]
    else if (lost > 0) to ??= at
    return before
  }
  const written = await writeLog({ ...env, disk }, owner, records.map(payloadOf))
  if (E.isLeft(written)) return written
  const end = to === undefined || isLossUnknown ? {} : { to }
  return E.right({ lost, isLossUnknown, from, ...end, length: records.length, keptIn })
}
