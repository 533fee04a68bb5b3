import * as E from 'fp-ts/lib/Either.js'
import { countText, utf8Bytes } from '@hsmlab/base'
import { listText } from '../evaluate/format.ts'
import { codeOfError, connection } from '../load/connection.ts'
import { DELETION_DAYS } from '../load/key-store.ts'
import { isTransient, withRetries } from '../load/retry.ts'
import { OK } from '../load/samples.ts'
import type { LoadTarget } from '../load/target.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { untilAgreed } from './agreement.ts'
import { hasPublishedPassword } from './load-target.ts'
import { userActions } from './user-actions.ts'

/** An HSM that has just returned must be back before a user is deleted, because users are not synchronized. */
const AGREEMENT_MILLIS_MAX = 20_000

/** The caller reads the logs to see what is left, so the last error is not needed. */
const deleteKeys = async (target: LoadTarget, labels: ReadonlyArray<string>): Promise<string> => {
  const own = connection(target)
  try {
    const program = await own.program()
    const session = await program.openSession()
    for (const label of labels)
      for (const key of await program.find(session, { CKA_LABEL: utf8Bytes(label) }))
        await program.done('C_DestroyObject', session, key)
    return OK
  } catch (error) {
    return codeOfError(error)
  } finally {
    own.close()
  }
}

const deleteUsers = (target: LoadTarget, isRepeat: boolean): Promise<string> =>
  userActions(target).byAdmin(async (tool) => {
    const codes: string[] = []
    for (const username of target.clientUsers) codes.push(await tool.deleteUser(username, 'crypto-user', isRepeat))
    return codes.find(isTransient) ?? OK
  })

/** The labels of the keys that the built-in clients may have left. `prefixes`: how their labels begin. */
const keysOf = ({ ledger }: LoadTarget, prefixes: ReadonlyArray<string>): ReadonlyArray<string> =>
  [...ledger.facts().keys].flatMap(([label, state]) =>
    state !== 'deleted' && prefixes.some((prefix) => label.startsWith(prefix)) ? label : [],
  )

const itemsText = (keys: ReadonlyArray<string>, users: ReadonlyArray<string>): string =>
  `${countText(keys.length, 'key')} and ${countText(users.length, 'user')} of the built-in clients`

/** Removes the keys and users of the built-in clients, unless `keeps`. Returns lines that say what was removed and what is left. */
export const cleanUp = async (
  instance: RunningInstance,
  target: LoadTarget,
  prefixes: ReadonlyArray<string>,
  keeps: boolean,
): Promise<ReadonlyArray<string>> => {
  const kms = await target.keyStore.dropLoadKey()
  const result =
    kms?.code === OK
      ? `will be deleted in ${DELETION_DAYS} days`
      : `stays, because its deletion failed with ${kms?.code}`
  const ofKms = kms === undefined ? [] : [`the key of the KMS client ${result}: ${kms.arn}`]
  const [keys, users] = [keysOf(target, prefixes), [...target.clientUsers]]
  if (keys.length + users.length === 0) return ofKms
  if (keeps) return [...ofKms, `${itemsText(keys, users)} stay as evidence: ${listText([...keys, ...users])}`]
  // The run cleans up after Ctrl-C too.
  const { signal } = new AbortController()
  await untilAgreed(instance, AGREEMENT_MILLIS_MAX, signal)
  if (keys.length > 0 && (await hasPublishedPassword(instance, target.pin.split(':')[0] ?? '')))
    await withRetries(() => deleteKeys(target, keys), { signal })
  if (users.length > 0 && (await hasPublishedPassword(instance, target.admin.username)))
    await withRetries((isRepeat) => deleteUsers(target, isRepeat), { signal })
  const contents = await instance.contents()
  const { hsms, unread } = E.isRight(contents) ? contents.right : { hsms: [], unread: contents.left.message }
  if (unread !== undefined)
    return [...ofKms, `up to ${itemsText(keys, users)} may be left (${listText([...keys, ...users])}): ${unread}`]
  const members = hsms.filter(({ isMember }) => isMember)
  const labels = new Set(members.flatMap((hsm) => hsm.keys.map(({ label }) => label)))
  const leftKeys = keys.filter((label) => labels.has(label))
  const leftUsers = users.filter((username) => members.some((hsm) => hsm.users.includes(username)))
  return [
    ...ofKms,
    leftKeys.length + leftUsers.length === 0
      ? 'removed the keys and users of the built-in clients'
      : `${itemsText(leftKeys, leftUsers)} are still on an HSM: ${listText([...leftKeys, ...leftUsers])}. See: hsmlab status`,
  ]
}
