/** PEM as text, PEM or DER as bytes, or the path of such a file. */
export type PemSource = string | Uint8Array

/**
 * Without `socket` and `address`, the client finds the instance as hsmlab's PKCS#11 module does, with the settings of `configure-pkcs11`, and
 * connects to their first cluster. It reads the settings in /opt/cloudhsm only if that folder holds hsmlab's client. It writes no log file.
 */
export type ConnectOptions = Readonly<{
  /** A crypto user. */
  username: string
  /** That user's password. */
  password: string
  /** The path of an instance's PKCS#11 socket. */
  socket?: string | undefined
  /**
   * `HOST` or `HOST:PORT` of `hsmlab up --listen`, or of the client proxy under Compose. The default port is 2223.
   * The address of a simulated HSM is refused.
   */
  address?: string | undefined
  /** The cluster's CA certificate. `address` needs it. */
  ca?: PemSource | undefined
  /** The client's certificate, for mutual TLS at `address`. TLS is tested only on Node. */
  cert?: PemSource | undefined
  /** The private key of `cert`. */
  key?: PemSource | undefined
  /** The timeout of each call, in milliseconds. The default is 30,000. */
  timeout?: number | undefined
}>

const NAMES = ['username', 'password', 'socket', 'address', 'ca', 'cert', 'key', 'timeout']
const TIMEOUT_MILLIS_MAX = 86_400_000

/** Why the options cannot be used. A misspelt address would otherwise reach another instance. */
export const optionsProblem = (options: Partial<ConnectOptions> = {}): string | undefined => {
  const { username, password, socket, address, ca, cert, key, timeout = 1 } = options
  if (typeof username !== 'string' || typeof password !== 'string' || username === '' || password === '')
    return 'connect needs the username and the password of a crypto user.'
  const unknown = Object.keys(options).find((name) => !NAMES.includes(name))
  if (unknown !== undefined) return `connect has no option ${unknown}. Its options are ${NAMES.join(', ')}.`
  if (socket === '' || address === '') return 'socket and address must not be empty.'
  if (socket !== undefined && address !== undefined) return 'Pass either socket or address.'
  if (address !== undefined && ca === undefined) return "address needs ca, such as the data folder's customerCA.crt."
  if (address === undefined && (ca ?? cert ?? key) !== undefined) return 'ca, cert and key need an address.'
  if ((cert === undefined) !== (key === undefined)) return 'Pass cert and key together.'
  return timeout >= 1 && timeout <= TIMEOUT_MILLIS_MAX
    ? undefined
    : `timeout takes 1 to ${TIMEOUT_MILLIS_MAX} milliseconds.`
}
