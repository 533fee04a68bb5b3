import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { RunMarker } from '@hsmlab/ports'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'

/** A batch lacks the calls that arrived while it was compressed, just before its time. */
const BATCH_LAG_MICROS = 1_000_000

/**
 * Sets the marker, and records a gap if the previous run has left its marker behind. `writtenMicros` is the time of the last batch of
 * calls. The returned function retries a failed write of the gap, and resolves to false if it fails again.
 */
export const markRun = async (
  { log, now }: CloudTrail,
  marker: RunMarker | undefined,
  writtenMicros: number,
): Promise<() => Promise<boolean>> => {
  const inTurn = mutex()
  const toMicros = now()
  const fromMicros = Math.min(toMicros, Math.max(marker?.leftSinceMicros ?? 0, writtenMicros - BATCH_LAG_MICROS))
  const gap = decided([{ type: 'StoppedUncleanly', fromMicros, toMicros }], undefined)
  let isRecorded = marker?.leftSinceMicros === undefined
  const record = () => inTurn(async () => (isRecorded ||= E.isRight(await change({ log }, () => gap))))
  await marker?.set(toMicros)
  await record()
  return record
}
