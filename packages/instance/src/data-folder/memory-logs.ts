import * as E from 'fp-ts/lib/Either.js'
import { type MemoryFolders, memoryFolders } from '@hsmlab/adapter-leveldb'
import { instancePaths, systemReason } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import type { StoreFailure } from '@hsmlab/ports'
import type { StartFailure } from '../start-failure.ts'

/** The logs of a temporary instance, whose data folder exists. */
export const openMemoryLogs = (dataDirectory: string): E.Either<StartFailure, MemoryFolders> =>
  E.tryCatch(
    () => memoryFolders({ markerPath: instancePaths(dataDirectory).logsInMemory }),
    (cause) => ({ _tag: 'FolderUnavailable', path: dataDirectory, cause }),
  )

const reasonOf = ({ _tag, cause }: StoreFailure): string =>
  _tag === 'StoreFull' ? 'the disk is full' : systemReason(cause)

/** Moves the logs to the data folder, for a task that needs their files. */
export const writeMemoryLogs = async (
  logs: Pick<MemoryFolders, 'writeToDisk'>,
  dataDirectory: string,
): Promise<E.Either<Problem, object>> => {
  const written = await logs.writeToDisk()
  if (E.isRight(written)) return E.right({})
  return E.left({
    code: 'LogsNotWritten',
    message: `The logs of this temporary instance cannot be written to ${dataDirectory}: ${reasonOf(written.left)}. Make room there, or choose another temporary folder with TMPDIR.`,
  })
}
