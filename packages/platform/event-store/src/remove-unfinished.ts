import * as E from 'fp-ts/lib/Either.js'
import type { ByteFiles, HasLogger } from '@hsmlab/ports'

/**
 * Removes files that the log does not reference, which interrupted writes have left behind. Call it right after opening the log. `service`,
 * such as `s3`, prefixes the log lines.
 */
export const removeUnfinished = async (
  { files, logger }: HasLogger & Readonly<{ files: Pick<ByteFiles, 'removeUnnamed'> }>,
  service: string,
  isNamed: (id: string) => boolean,
): Promise<void> => {
  const removed = await files.removeUnnamed(isNamed)
  // The failure is only logged: the disk may become readable later, and the service can start on a full disk without writing.
  if (E.isLeft(removed)) logger.log('error', `${service}: unfinished files stay`, { why: removed.left._tag })
  else if (removed.right > 0) logger.log('info', `${service}: removed unfinished files`, { files: removed.right })
}
