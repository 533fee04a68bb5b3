import * as E from 'fp-ts/lib/Either.js'
import type { ByteFiles, HasLogger } from '@hsmlab/ports'

/**
 * Removes the files that a log does not name: writes that a stop has cut off. Call it right after opening the log. `service`
 * stands in log lines: `s3`.
 */
export const removeUnfinished = async (
  { files, logger }: HasLogger & Readonly<{ files: Pick<ByteFiles, 'removeUnnamed'> }>,
  service: string,
  isNamed: (id: string) => boolean,
): Promise<void> => {
  const removed = await files.removeUnnamed(isNamed)
  // A disk that cannot be read now may be read later, and a full one takes a start without a write.
  if (E.isLeft(removed)) logger.log('error', `${service}: unfinished files stay`, { why: removed.left._tag })
  else if (removed.right > 0) logger.log('info', `${service}: removed unfinished files`, { files: removed.right })
}
