import type { ChecksumKind, HasChecksums, RunningChecksums } from '@hsmlab/ports'

/** From this size on, a worker thread is faster, including the cost of copying. */
const ASIDE_BYTES_MIN = 1024 ** 2

/** Starts incremental checksums. `size` is the expected number of bytes, if known. */
export const startChecksums = async (
  { startChecksum, startAside }: HasChecksums,
  requested: Iterable<ChecksumKind>,
  size: number,
): Promise<RunningChecksums> => {
  const kinds = [...new Set(requested)]
  const aside = size < ASIDE_BYTES_MIN ? undefined : startAside?.(kinds)
  if (aside !== undefined) return aside
  const running = await Promise.all(kinds.map(async (kind) => ({ kind, checksum: await startChecksum(kind) })))
  return {
    update: (part) => {
      for (const { checksum } of running) checksum.update(part)
    },
    digests: async () => new Map(running.map(({ kind, checksum }) => [kind, checksum.digest()])),
    drop: () => {
      for (const { checksum } of running) checksum.drop()
    },
  }
}
