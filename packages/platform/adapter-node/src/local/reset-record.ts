import type * as E from 'fp-ts/lib/Either.js'
import { type LocalError, ResetRecord } from '@hsmlab/operator-api'
import { instancePaths } from './instance-paths.ts'
import { readOptionalRecord } from './service-keys-file.ts'

/** Reads the record of resets in this data folder. `undefined`: there was no reset. Fails if the file is unreadable. */
export const readResetRecord = async (
  dataDirectory: string,
): Promise<E.Either<LocalError, ResetRecord | undefined>> => {
  const path = instancePaths(dataDirectory).resetRecord
  return readOptionalRecord(path, ResetRecord, {
    code: 'ResetRecordDamaged',
    message: `${path}, the record of the history that resets have discarded, cannot be read. Restore it, or move it away to forget those resets.`,
  })
}
