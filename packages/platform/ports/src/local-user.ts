/**
 * The user of this machine who has opened a connection.
 *
 * - `owner`: the user that hsmlab runs as, or root.
 * - `unknown`: the system's table of sockets has no user for it. It is closed, or comes from another network stack.
 * - `no-table`: the system does not list its sockets, as on macOS, Windows and WSL 1.
 * - `failed`: the table could not be read this time.
 */
export type LocalUser =
  | Readonly<{ kind: 'owner' | 'unknown' | 'no-table' }>
  | Readonly<{ kind: 'other'; uid: number }>
  | Readonly<{ kind: 'failed'; why: string }>

/** `status`: 403, or 503 if another try may succeed. */
export type UserRefusal = Readonly<{ status: 403 | 503; message: string }>

const ADMIT =
  'The owner can start hsmlab with --share DIR to admit all users of this machine, or with --host ADDRESS to admit a network.'

/** Why a loopback port does not serve this user. `undefined`: it does. */
export const refusalOfUser = (user: LocalUser): UserRefusal | undefined => {
  const rule = 'hsmlab serves only its owner and root'
  switch (user.kind) {
    case 'owner':
    case 'no-table':
      return undefined
    case 'other':
      return { status: 403, message: `${rule}, and this connection is from user ${user.uid}. ${ADMIT}` }
    case 'unknown':
      return { status: 403, message: `${rule}, and the system does not name the user of this connection. ${ADMIT}` }
    case 'failed':
      return { status: 503, message: `${rule}, and cannot look up the user of this connection: ${user.why}.` }
  }
}
