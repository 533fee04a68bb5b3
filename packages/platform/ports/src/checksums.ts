/** The checksum algorithms of Amazon S3, with S3's names. */
export const CHECKSUM_KINDS = [
  'CRC32',
  'CRC32C',
  'CRC64NVME',
  'SHA1',
  'SHA256',
  'SHA512',
  'MD5',
  'XXHASH64',
  'XXHASH3',
  'XXHASH128',
] as const
export type ChecksumKind = (typeof CHECKSUM_KINDS)[number]

/** An incremental checksum. The caller must call `digest` or `drop`, and cannot use it afterwards. */
export interface RunningChecksum {
  readonly update: (part: Uint8Array) => void
  /** Big-endian. */
  readonly digest: () => Uint8Array
  readonly drop: () => void
}

export type StartChecksum = (kind: ChecksumKind) => RunningChecksum | Promise<RunningChecksum>

/** Several checksums over the same bytes. The caller must call `digests` or `drop`, and cannot use them afterwards. */
export interface RunningChecksums {
  /** Returns a promise as backpressure, when bytes arrive faster than they are processed. The caller must await it. */
  readonly update: (part: Uint8Array) => void | Promise<void>
  /** Big-endian. Rejects if they cannot be computed. */
  readonly digests: () => Promise<ReadonlyMap<ChecksumKind, Uint8Array>>
  readonly drop: () => void
}

export type HasChecksums = Readonly<{
  startChecksum: StartChecksum
  /** Computes checksums of large inputs on another thread. Returns `undefined` if that is not possible at the moment. */
  startAside?: (kinds: ReadonlyArray<ChecksumKind>) => RunningChecksums | undefined
}>
