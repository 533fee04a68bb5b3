/**
 * Reveals that a service has lost the records in its memory. The marker exists from a start until a stop that has written them all. It is
 * not a record of the log, because each copy of a running log, as in a saved state or a checkpoint, would then look like a crash.
 */
export interface RunMarker {
  /** The start of an earlier run that has left its marker behind. */
  readonly leftSinceMicros: number | undefined
  /** Creates the marker unless it exists. A failure is only logged. */
  readonly set: (sinceMicros: number) => Promise<void>
  readonly remove: () => Promise<void>
}
