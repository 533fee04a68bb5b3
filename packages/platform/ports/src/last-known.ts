/**
 * The controller's last responses to one service, by name. They outlive the service's process, and a `Map` is the adapter in memory. After
 * a change has returned, a restart finds the new value or none, so a caller may act on it at once. Readers must verify each value.
 */
export interface LastKnown {
  readonly keys: () => Iterable<string>
  readonly get: (name: string) => string | undefined
  readonly set: (name: string, value: string) => void
  readonly delete: (name: string) => void
}

export type HasLastKnown = Readonly<{ lastKnown: LastKnown }>
