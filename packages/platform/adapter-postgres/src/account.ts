import { readFileSync } from 'node:fs'

/** A user ID and a group ID. */
export type Account = Readonly<{ uid: number; gid: number }>

const NOBODY: Account = { uid: 65534, gid: 65534 }

/** postgres refuses to run as root, so under root it runs as `postgres`, or else as `nobody`. `undefined` means the current user. */
export const postgresAccount = (): Account | undefined => {
  if (process.getuid?.() !== 0) return undefined
  for (const line of readFileSync('/etc/passwd', 'utf8').split('\n')) {
    const [name, , uid, gid] = line.split(':')
    if (name === 'postgres') return { uid: Number(uid), gid: Number(gid) }
  }
  return NOBODY
}
