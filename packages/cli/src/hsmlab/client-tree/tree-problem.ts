import { isSystemError, system, systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'

const OTHER_FOLDER = 'Choose another folder with --prefix.'

const PERMISSION = `${system.awsClient.permissionCure}, or choose a folder of yours with --prefix.`

const HINTS: Readonly<Record<string, string>> = {
  EACCES: PERMISSION,
  EPERM: PERMISSION,
  EBUSY: 'End the programs that use the client, or choose another folder with --prefix.',
  ENOSPC: 'Make room, or choose a folder on another disk with --prefix.',
  EDQUOT: 'Make room, or choose a folder on another disk with --prefix.',
}

/** Converts a system error to a message with a hint. Any other error is a bug, and is rethrown. */
export const treeProblem = (prefix: string, what: string, cause: unknown): Problem => {
  if (!isSystemError(cause)) throw cause
  const message = `The client could not be ${what} ${prefix}: ${systemErrorMessage(cause)}. ${HINTS[cause.code] ?? OTHER_FOLDER}`
  return { code: 'TreeUnusable', message }
}
