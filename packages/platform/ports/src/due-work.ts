/** A service with scheduled work, such as deleting a key or expiring a backup. */
export interface DueWork {
  /** Date of the next planned work, in microseconds since 1970; `undefined`: nothing is planned. */
  readonly nextDue: () => number | undefined
  /** The owner's time, in microseconds since 1970. */
  readonly now: () => number
  /**
   * Advances the service's time to `atMicros` and does all work due by then. Returns one sentence for each piece of work. An earlier time
   * has no effect. The service's offset from its machine's clock becomes at least `aheadMicros`: services are advanced one after the other,
   * and only a shared offset keeps their records in order. With `keepSessions`, the skipped time does not count against STS sessions.
   */
  readonly forwardTo: (atMicros: number, aheadMicros?: number, keepSessions?: boolean) => Promise<ReadonlyArray<string>>
}
