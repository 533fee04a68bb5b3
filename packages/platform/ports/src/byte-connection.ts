/** The server side of one stream socket connection. */
export interface ByteConnection {
  /** Sends in order. Writes in the same event loop turn are batched. After `close` it does nothing. */
  readonly send: (bytes: Uint8Array) => void
  /** Sends the queued bytes, then closes. */
  readonly close: () => void
  /** Closes both directions at once, so that the next write of the peer fails. Without it, use `close`. */
  readonly drop?: () => void
  /** Nothing more is received until `resume`. */
  readonly pause: () => void
  readonly resume: () => void
  /** Call it after each chunk, with whether the chunk ends within a message. A client that stops there is disconnected. */
  readonly expectMore?: ((isIncomplete: boolean) => void) | undefined
  /** Why the process has no room for this connection. The server should tell the client, because the connection is closed soon. */
  readonly refusal?: string | undefined
}

/** The server's callbacks for one connection. */
export interface ByteReceiver {
  /** The receiver owns the chunk, which is a plain Uint8Array, not a subclass. Chunk boundaries have no meaning. */
  readonly receive: (chunk: Uint8Array) => void
  /** Called once, when either side has closed the connection. */
  readonly closed: () => void
}

/** Called for each new connection. */
export type ByteServer = (connection: ByteConnection) => ByteReceiver
