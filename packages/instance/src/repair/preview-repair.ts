import * as E from 'fp-ts/lib/Either.js'
import { systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { REGION_LOGS, serviceNamed } from '@hsmlab/region/services'
import { contentsOf } from '../data-folder/own-files.ts'
import { type ScratchFolder, scratchFolder } from '../evidence/scratch-folder.ts'
import { mirrorPresent } from '../saved-state/save.ts'
import { repairLogs, type RepairOptions, repairProblem, type RepairReport } from './repair-logs.ts'

/** `unknown`: the logs could not be copied. */
export type RepairPreview = Readonly<{ planned: ReadonlyArray<RepairReport> } | { unknown: string }>

/** A plan reads neither the user's files, nor the objects, blocks and databases that the logs name. */
const unreadIn = (root: string): ReadonlyArray<string> => {
  const { foreign, linked } = contentsOf(root)
  const stored = REGION_LOGS.flatMap((log) =>
    [serviceNamed(log)?.filesFolder ?? []].flat().map((name) => `${log}/${name}`),
  )
  return [...foreign.filter((path) => !linked.includes(path)), ...stored]
}

/** Plans a repair on a copy of the logs, because a running instance has locked them. Left: the repair would be refused. */
export const previewRepair = async (options: Omit<RepairOptions, 'confirm'>): AsyncResult<RepairPreview> => {
  const { dataDirectory: root } = options
  let copy: ScratchFolder | undefined
  try {
    copy = await scratchFolder()
    const copied = await mirrorPresent(copy.path, root, ['services'], () => unreadIn(root))
    if (E.isLeft(copied)) return E.right({ unknown: `the files in ${root} cannot be copied while hsmlab writes them` })
    let planned: ReadonlyArray<RepairReport> = []
    const declined: Problem = { code: 'NotConfirmed', message: '' }
    const confirm: RepairOptions['confirm'] = async (reports) => {
      planned = reports
      return E.left(declined)
    }
    const done = await repairLogs({ ...options, dataDirectory: copy.path, confirm })
    if (E.isLeft(done) && done.left !== declined)
      return E.left({ ...done.left, message: done.left.message.split(copy.path).join(root) })
    const problem = repairProblem(root, planned)
    return problem === undefined ? E.right({ planned }) : E.left(problem)
  } catch (cause) {
    return E.right({ unknown: systemErrorMessage(cause) })
  } finally {
    copy?.remove()
  }
}
