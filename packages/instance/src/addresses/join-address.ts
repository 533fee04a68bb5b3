/** A name or an IP address of the operator's host, as other hosts reach it. */
export type JoinAddress = Readonly<{ host: string; port: number | undefined }>

const ADDRESS = /^(?:\[(?<v6>[\da-f:.]+)\]|(?<name>[\w.-]+))(?::(?<port>\d{1,5}))?$/i
const PORT_MAX = 65_535

/** Parses `HOST`, `HOST:PORT` or `[IPv6]:PORT`. Wildcard addresses are refused, because clients cannot connect to them. */
export const readAddress = (text: string): JoinAddress | undefined => {
  const { v6, name, port } = ADDRESS.exec(text)?.groups ?? {}
  const host = v6 ?? name
  if (host === undefined || isWildcard(host) || Number(port ?? 0) > PORT_MAX) return undefined
  return { host, port: port === undefined ? undefined : Number(port) }
}

/** Formats a host for a URL. */
export const hostText = (host: string): string => (host.includes(':') ? `[${host}]` : host)

export const addressText = ({ host, port }: Readonly<{ host: string; port: number }>): string =>
  `${hostText(host)}:${port}`

export const isLoopback = (host: string): boolean => /^(127\.|localhost$|::1$)/.test(host)

/** Whether a server on this address listens on all addresses. */
export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::'
