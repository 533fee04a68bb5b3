/** The sending half of a connection. */
export interface LocalConnection {
  /** Sends `line` and a line terminator. Resolves when more can be written, or when the connection has closed. */
  readonly send: (line: string) => Promise<void>
  /** Sends all queued data, then closes the connection. */
  readonly close: () => void
}

/** The receiving half. The owner of the socket calls it. */
export interface LocalPeer {
  readonly receive: (chunk: Uint8Array) => void
  /** Called when the peer has disconnected or the socket has failed. */
  readonly ended: () => void
}
