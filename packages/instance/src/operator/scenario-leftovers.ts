import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { shellWord } from '@hsmlab/base'
import { type Leftovers, PUBLISHED_LOGINS, type RunFootprint } from '@hsmlab/operator-api'

/** The number of keys in one command. The next search lists those that remain. */
export const KEYS_LISTED_MAX = 100

const Replayed = t.type({
  clusters: t.array(t.type({ hsms: t.array(t.type({ hsmId: t.string })) })),
  hsms: t.array(
    t.type({
      hsmId: t.string,
      keys: t.array(t.type({ keyReference: t.string, label: t.string })),
      users: t.array(t.type({ username: t.string, role: t.string })),
    }),
  ),
  broken: t.array(t.unknown),
})

const UNREAD = 'Not all logs can be read. See: hsmlab replay'

const cliAs = (role: string, { username, password }: Readonly<{ username: string; password: string }>): string =>
  `CLOUDHSM_ROLE=${role} CLOUDHSM_PIN=${username}:${password} cloudhsm-cli`

/** Finds a run's keys and users in the output of `hsmlab replay --json`. Deleted HSMs do not count. */
export const leftoversIn = (replayed: unknown, { keyPrefix, users: names }: RunFootprint): Leftovers => {
  const decoded = Replayed.decode(replayed)
  if (E.isLeft(decoded)) return { keyCount: 0, users: [], commands: [], problem: UNREAD }
  const { clusters, broken } = decoded.right
  const members = new Set(clusters.flatMap(({ hsms }) => hsms.map(({ hsmId }) => hsmId)))
  const hsms = decoded.right.hsms.filter(({ hsmId }) => members.has(hsmId))
  const ownKeys = hsms.flatMap(({ keys }) => keys.filter(({ label }) => label.startsWith(keyPrefix)))
  const keys = [...new Set(ownKeys.map(({ keyReference }) => keyReference))]
  const ownUsers = hsms.flatMap(({ users }) => users.filter(({ username }) => names.includes(username)))
  const roles = new Map(ownUsers.map(({ username, role }) => [username, role]))
  // The loop ends at the first failure, so that a changed password does not lock the user out.
  const deleteKeys = `for key in ${keys.slice(0, KEYS_LISTED_MAX).join(' ')}; do ${cliAs('crypto-user', PUBLISHED_LOGINS.cryptoUser)} key delete --filter key-reference=$key || break; done`
  const deleteUsers = [...roles].map(
    ([username, role]) =>
      `${cliAs('admin', PUBLISHED_LOGINS.admin)} user delete --username ${shellWord(username)} --role ${role}`,
  )
  return {
    keyCount: keys.length,
    users: [...roles.keys()],
    commands: [...(keys.length > 0 ? [deleteKeys] : []), ...deleteUsers],
    ...(broken.length > 0 && { problem: UNREAD }),
  }
}
