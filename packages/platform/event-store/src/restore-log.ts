import * as E from 'fp-ts/lib/Either.js'
import type { DiskReplacement } from '@hsmlab/ports'
import type { AppendRefusal, OpenFailure } from './failure.ts'
import type { LogOwner } from './open-event-store.ts'
import { type SalvageEnv, salvageLog } from './salvage.ts'
import { writeLog } from './write-log.ts'

/**
 * Replaces a damaged log with an identical one, if every record that its head file counts is intact. Returns the folder with the damaged
 * files. Returns `undefined`, and changes nothing, if a record may be lost.
 */
export const restoreLog = async (
  env: SalvageEnv & Readonly<{ replacement: DiskReplacement }>,
  owner: LogOwner,
): Promise<E.Either<OpenFailure | AppendRefusal, string | undefined>> => {
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return salvaged
  const { records, lost, isLossUnknown, bootCounter } = salvaged.right
  if (lost > 0 || isLossUnknown) return E.right(undefined)
  const begun = await env.replacement.begin()
  if (E.isLeft(begun)) return begun
  const payloads = records.flatMap((record) => (record.sound ? [record.payload] : []))
  const written = await writeLog({ ...env, disk: begun.right.disk }, owner, payloads, bootCounter)
  const finished = E.isLeft(written) ? written : await env.replacement.finish()
  return E.isLeft(finished) ? finished : E.right(begun.right.keptIn)
}
