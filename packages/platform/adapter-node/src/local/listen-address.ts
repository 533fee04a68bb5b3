import { isIP } from 'node:net'

/** The port of CloudHSM's HSMs, and the default port of the TLS listener. */
const DEFAULT_PORT = 2223

export type ListenAddress = Readonly<{ host: string; port: number }>

const PORT_MAX = 65_535

const isHost = (text: string): boolean => isIP(text) !== 0 || text === 'localhost'

/** Parses `ADDRESS` or `ADDRESS:PORT`. An IPv6 address with a port needs brackets. Returns `undefined` for invalid text. */
export const readListenAddress = (text: string): ListenAddress | undefined => {
  if (isHost(text)) return { host: text, port: DEFAULT_PORT }
  const [, bracketed, plain, digits = ''] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? []
  const host = bracketed ?? plain ?? ''
  const port = digits === '' ? DEFAULT_PORT : Number(digits)
  return isHost(host) && port > 0 && port <= PORT_MAX ? { host, port } : undefined
}

/** The inverse of `readListenAddress`. */
export const listenAddressText = ({ host, port }: ListenAddress): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`

export const LISTEN_ADDRESS_EXPECTED =
  'An address of this machine, such as 127.0.0.1, or 0.0.0.0 for all of them; with another port than 2223: 127.0.0.1:2224.'
