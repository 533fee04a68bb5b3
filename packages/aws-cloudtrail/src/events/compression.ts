/** gzip (RFC 1952), off the event loop. */
export interface Compression {
  readonly gzip: (bytes: Uint8Array) => Promise<Uint8Array>
  /** Rejects if the bytes are not valid gzip. */
  readonly gunzip: (bytes: Uint8Array) => Promise<Uint8Array>
}

export type HasCompression = Readonly<{ compression: Compression }>
