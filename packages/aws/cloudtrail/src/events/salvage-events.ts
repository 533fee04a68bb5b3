import * as E from 'fp-ts/lib/Either.js'
import {
  type AppendRefusal,
  type LogOwner,
  type OpenFailure,
  type SalvagedRecord,
  type SalvageEnv,
  salvageLog,
  writeLog,
} from '@hsmlab/event-store'
import type { DiskReplacement } from '@hsmlab/ports'
import { emptyBatchAfter, timeOfBatch } from './event-fold.ts'

/**
 * `lost`: the number of unreadable batches. They were written after `from` and before `to`, in microseconds; `to` is omitted if no intact
 * batch follows them. `isLossUnknown`: more batches may be missing at the end. `length`: the length of the new log. `keptIn`: the folder
 * with the damaged files.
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
 * Builds a new event log from the intact batches of a damaged log; `replacement.finish` swaps it in. Each lost batch is replaced by an
 * empty batch, so that the trails' positions stay valid.
 */
export const salvageEvents = async (
  env: SalvageEnv & Readonly<{ replacement: DiskReplacement }>,
  owner: LogOwner,
): Promise<E.Either<OpenFailure | AppendRefusal, Salvage>> => {
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return salvaged
  const { records, isLossUnknown } = salvaged.right
  const begun = await env.replacement.begin()
  if (E.isLeft(begun)) return begun
  const { disk, keptIn } = begun.right
  let [lost, from] = [0, 0]
  let to: number | undefined
  let before: Uint8Array | undefined
  const payloadOf = (each: SalvagedRecord): Uint8Array => {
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
