import { utf8Bytes } from '@hsmlab/base'
import type { HasChecksums, RunningChecksum } from '@hsmlab/ports'

export const SUM_BYTES = 4

/**
 * A file ends with the CRC-32 of its id and its sealed chunks. The GCM tags also detect damage, but they need the data key, which `hsmlab
 * audit verify` does not have for SSE-KMS and SSE-C.
 */
export const startFileSum = async (
  { startChecksum }: Pick<HasChecksums, 'startChecksum'>,
  file: string,
): Promise<RunningChecksum> => {
  const sum = await startChecksum('CRC32')
  sum.update(utf8Bytes(file))
  return sum
}
