/** The route of the console's port that takes one request of the control socket, and answers with its lines. */
export const CALL_PATH = '/door'

/** The certificate of the CA behind the console's port. It needs no token. */
export const CA_PATH = '/ca.crt'

/** Each answer at `CALL_PATH` has the product's version in this header. */
export const VERSION_HEADER = 'hsmlab-version'

/** While a call is not answered, the product sends a space so often. JSON allows it before the next line. */
export const HEARTBEAT_MILLIS = 3000

/** A token needs no escapes in a header or in a URL's fragment. */
export const isToken = (text: string): boolean => /^[\w.~+/=-]{16,256}$/.test(text)

export const TOKEN_EXPECTED = 'A token has 16 to 256 letters, digits and . _ ~ + / = -'

/** What `CONNECT` reaches at the console's port, with the token: the three sockets of the data folder, and the AWS endpoint. */
export type TunnelName = 'control' | 'client' | 'pkcs11' | 'aws'
