import { registerCompletionHandler } from 'ava'

/** A process that is expensive to start, and serves one user at a time. */
export type PoolResource = Readonly<{ close: () => Promise<void> }>

export interface Pool<A> {
  /** Returns an idle member, or a new one. */
  readonly acquire: () => A
  readonly release: (member: A) => void
}

/** Keeps released members for later tests of this process, and closes them after the last test. */
export const pool = <A extends PoolResource>(create: () => A): Pool<A> => {
  const idle: A[] = []
  let isUsed = false
  const closeIdle = (): void => {
    for (const member of idle.splice(0)) void member.close()
  }
  return {
    acquire: () => {
      if (!isUsed) registerCompletionHandler(closeIdle)
      isUsed = true
      return idle.pop() ?? create()
    },
    release: (member) => void idle.push(member),
  }
}
