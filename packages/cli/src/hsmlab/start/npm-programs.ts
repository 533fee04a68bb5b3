import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Environment } from '@hsmlab/adapter-node/local'

/**
 * The folder with hsmlab's programs, if npm started this one. npm adds that folder to the PATH of its own child only, so the
 * user's shell may not find them.
 */
export const npmPrograms = ({ npm_execpath: npm, PATH = '' }: Environment): string | undefined =>
  npm === undefined
    ? undefined
    : PATH.split(delimiter).find(
        (folder) => folder.endsWith(join('node_modules', '.bin')) && existsSync(join(folder, 'hsmlab')),
      )
