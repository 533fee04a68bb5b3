/** The route on the console's port that accepts one control socket request, and responds with the reply lines. */
export const CALL_PATH = '/door'

/** The console's page posts the code of its link here, and receives the token. */
export const LOGIN_PATH = '/login'

/** The route that serves the CA certificate of the console's port. It needs no token. */
export const CA_PATH = '/ca.crt'

/** Each response at `CALL_PATH` has hsmlab's version in this header. */
export const VERSION_HEADER = 'hsmlab-version'

/** While a call is pending, hsmlab sends a space at this interval. JSON allows whitespace before the next line. */
export const HEARTBEAT_MILLIS = 3000

/** A token needs no escapes in a header or in a URL's fragment. */
export const isToken = (text: string): boolean => /^[\w.~+/=-]{16,256}$/.test(text)

export const TOKEN_EXPECTED = 'A token has 16 to 256 letters, digits and . _ ~ + / = -'

/** The targets of an authenticated `CONNECT` on the console's port: the three sockets of the data folder, and the AWS endpoint. */
export type TunnelName = 'control' | 'client' | 'pkcs11' | 'aws'
