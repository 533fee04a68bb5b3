import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'
import { type Host, openHost } from './host.ts'

/**
 * Calls `use` with a function that opens hosts, and closes them afterwards. If one of their instances has crashed, that crash replaces the
 * result, which would blame its effects on something else.
 */
export const withHosts = async <A>(
  use: (open: typeof openHost) => Promise<E.Either<Problem, A>>,
): Promise<E.Either<Problem, A>> => {
  const hosts: Host[] = []
  const open: typeof openHost = (...args) => {
    const host = openHost(...args)
    hosts.push(host)
    return host
  }
  let result: E.Either<Problem, A>
  try {
    result = await use(open)
  } finally {
    await Promise.all(hosts.map((host) => host.close()))
  }
  const crash = (await Promise.all(hosts.map(({ exited }) => exited))).find(Boolean)
  return crash === undefined ? result : E.left(crash)
}
