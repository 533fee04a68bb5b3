import { existsSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import type { Problem } from '@hsmlab/operator-api'
import { composeBackupAt } from '../data-folder/compose-backup.ts'
import { isState } from '../data-folder/data-contents.ts'

const VOLUMES = ['data', 'services', 'nats']

/** Follows the links in a path that need not exist. */
const realPath = (path: string): string =>
  existsSync(path) || dirname(path) === path ? realpathSync(path) : join(realPath(dirname(path)), basename(path))

const wouldChange = (source: string, output: string): boolean => {
  const [read, written] = [source, output].map((path) => statSync(path, { throwIfNoEntry: false, bigint: true }))
  if (read === undefined) return false
  if (!read.isDirectory()) return read.dev === written?.dev && read.ino === written.ino
  const backup = composeBackupAt(source)
  const [top = ''] = relative(realPath(backup ?? source), realPath(resolve(output))).split(sep)
  return backup === undefined ? isState(top) && written?.isFile() === true : VOLUMES.includes(top)
}

/** Refuses an output of a reader that would replace its `source`, or one of the files in it. Throws the system's error. */
export const outputProblem = (source: string, output: string): Problem | undefined =>
  wouldChange(source, output)
    ? {
        code: 'OutputIsEvidence',
        message: `Writing ${output} would change the data that this command reads. Choose another path.`,
      }
    : undefined
