import { existsSync } from 'node:fs'
import type { Problem } from '@hsmlab/operator-api'
import { instancePaths } from './instance-paths.ts'

/** For a data folder whose instance does not run: the problem, if that instance took logs with it that it had in memory. */
export const lostLogsProblem = (dataDirectory: string): Problem | undefined =>
  existsSync(instancePaths(dataDirectory).logsInMemory)
    ? {
        code: 'LogsLost',
        message: `${dataDirectory} lacks its logs. A temporary instance had them in memory, and was killed, or stopped on a full disk, or this folder is a copy. To keep the state of such an instance, use hsmlab save or hsmlab down while it runs. To start over: hsmlab reset`,
      }
    : undefined
