import type { CallWatch, HttpHead, Strike, WatchedCall } from '@hsmlab/ports'
import type { Sessions } from './access/sessions.ts'
import { readQuery } from './codec/query-string.ts'

/** An endpoint that issues no temporary credentials has no `sessions`. */
export type WatchEnv = Readonly<{ sessions?: Pick<Sessions, 'isOfRole' | 'expireRoles'> }>

const TOKEN = 'x-amz-security-token'

/** A presigned URL has the token in its query. */
const sessionTokenOf = ({ headers, query }: HttpHead): string | undefined =>
  headers[TOKEN] ?? [...readQuery(query)].find(([name]) => name.toLowerCase() === TOKEN)?.[1]

const losesCredentials = (strike: Strike | undefined): strike is Strike => strike?.expiresCredentials === true

/** Begins the watched call of a request. A fault that expires credentials before the call does so here, before the authentication. */
export const watchRequest = async (
  watch: CallWatch,
  { sessions }: WatchEnv,
  action: string,
  head: HttpHead,
  fingerprint: () => number,
): Promise<WatchedCall> => {
  const hasSession = (): boolean => sessions?.isOfRole(sessionTokenOf(head) ?? '') === true
  const watched = watch.begin(action, { fingerprint, hasSession })
  const expire = async ({ wait }: Strike): Promise<void> => {
    await wait()
    sessions?.expireRoles()
  }
  const { before, after } = watched
  if (losesCredentials(before)) await expire(before)
  return {
    ...watched,
    before: losesCredentials(before) ? { ...before, wait: async () => undefined } : before,
    after: losesCredentials(after) ? { ...after, wait: () => expire(after) } : after,
  }
}
