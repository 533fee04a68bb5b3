/** gzip (RFC 1952), off the event loop. */
export interface Compression {
  readonly gzip: (bytes: Uint8Array) => Promise<Uint8Array>
  /** Unpacks several results of `gzip` at once. An empty input gives an empty output. Rejects if another input is not valid gzip. */
  readonly gunzipEach: (members: ReadonlyArray<Uint8Array>) => Promise<ReadonlyArray<Uint8Array>>
}

export type HasCompression = Readonly<{ compression: Compression }>
