import * as E from 'fp-ts/lib/Either.js'
import { usableFolder } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'

/** Creates the data folder. Resolves to a problem when it cannot be used. */
export const dataFolderProblem = async (dataDirectory: string): Promise<Problem | undefined> => {
  const usable = await usableFolder(dataDirectory)
  if (E.isRight(usable)) return undefined
  const fix = /\((?:ENOSPC|EDQUOT)\)$/.test(usable.left)
    ? 'Make room, or name another folder with --data.'
    : 'Name another folder with --data, or HSMLAB_DATA.'
  return {
    code: 'DataFolderUnusable',
    message: `The data folder ${dataDirectory} cannot be used: ${usable.left}. ${fix}`,
  }
}
