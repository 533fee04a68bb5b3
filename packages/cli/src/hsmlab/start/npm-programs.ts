import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Environment } from '@hsmlab/adapter-node/local'

/**
 * The folder with hsmlab's executables, if npm started this process. npm adds that folder only to its child's PATH, so the user's shell may
 * not find the executables.
 */
export const npmPrograms = ({ npm_execpath: npm, PATH = '' }: Environment): string | undefined =>
  npm === undefined
    ? undefined
    : PATH.split(delimiter).find(
        (folder) => folder.endsWith(join('node_modules', '.bin')) && existsSync(join(folder, 'hsmlab')),
      )
