import { isSystemError, system, systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'

const OTHER_FOLDER = 'Choose another folder with --prefix.'

const PERMISSION = `${system.awsClient.permissionCure}, or choose a folder of yours with --prefix.`

const CURES: Readonly<Record<string, string>> = {
  EACCES: PERMISSION,
  EPERM: PERMISSION,
  EBUSY: 'End the programs that use the client, or choose another folder with --prefix.',
  ENOSPC: 'Make room, or choose a folder on another disk with --prefix.',
  EDQUOT: 'Make room, or choose a folder on another disk with --prefix.',
}

/** Why the tree could not be changed, and the cure. Any error but a system error is a defect, and is thrown again. */
export const treeProblem = (prefix: string, what: string, cause: unknown): Problem => {
  if (!isSystemError(cause)) throw cause
  const message = `The client could not be ${what} ${prefix}: ${systemErrorMessage(cause)}. ${CURES[cause.code] ?? OTHER_FOLDER}`
  return { code: 'TreeUnusable', message }
}
