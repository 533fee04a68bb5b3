/** The services other than the hsm-nodes, by their names in commands and scenarios. */
export const serviceNames = ['controller', 'proxy', 'audit', 'region'] as const

export type ServiceName = (typeof serviceNames)[number]

export const isServiceName = (value: unknown): value is ServiceName => serviceNames.some((name) => name === value)

/** `one, two or three`. */
export const orList = (items: ReadonlyArray<string>): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} or ${items.at(-1)}`
