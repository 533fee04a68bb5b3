/** AES-256-XTS, by which disks are encrypted (IEEE 1619). The ciphertext is as long as the plaintext, and is not authenticated. */
export interface DiskCipher {
  /**
   * `key`: 64 bytes, whose halves differ. `unit`: the index of this data unit on the disk, in multiples of its size. `bytes`: between 16
   * bytes and 16 MiB.
   */
  readonly encrypt: (key: Uint8Array, unit: number, bytes: Uint8Array) => Uint8Array
  readonly decrypt: (key: Uint8Array, unit: number, bytes: Uint8Array) => Uint8Array
}

export type HasDiskCipher = Readonly<{ diskCipher: DiskCipher }>
