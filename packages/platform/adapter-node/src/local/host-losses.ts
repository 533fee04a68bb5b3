import * as E from 'fp-ts/lib/Either.js'
import { type HostLoss, HostLosses, type LocalError } from '@hsmlab/operator-api'
import { instancePaths } from './instance-paths.ts'
import { readOptionalRecord } from './service-keys-file.ts'

/** Reads the host losses that the operator has recorded in this data folder. Fails if the file is unreadable. */
export const readHostLosses = async (dataDirectory: string): Promise<E.Either<LocalError, ReadonlyArray<HostLoss>>> => {
  const path = instancePaths(dataDirectory).hostLosses
  const read = await readOptionalRecord(path, HostLosses, {
    code: 'HostLossesDamaged',
    message: `${path}, the list of data lost with hosts, cannot be read. Restore it, or move it away: joined services send their copies of the list at the next start.`,
  })
  return E.isLeft(read) ? read : E.right(read.right?.losses ?? [])
}
