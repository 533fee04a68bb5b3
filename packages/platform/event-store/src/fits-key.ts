import * as E from 'fp-ts/lib/Either.js'
import { HEAD_KEY } from './layout.ts'
import type { HasDisk } from './log-context.ts'
import { openMark } from './mark.ts'
import { contextOf, type LogOwner } from './open-event-store.ts'
import { DOMAIN, type HasSha256 } from './seal.ts'
import { readCell } from './verify-log.ts'

/** Whether the head file, or else the head in the store, has a MAC of the owner's key. `undefined`: one of them is missing or unreadable. */
export const fitsKey = async (env: HasDisk & HasSha256, owner: LogOwner): Promise<boolean | undefined> => {
  const context = contextOf(env, owner)
  const cell = await readCell(context)
  if (E.isRight(cell)) return cell.right && true
  if (cell.left._tag !== 'HeadFileDamaged' || cell.left.what !== 'mac') return undefined
  const store = await env.disk.open(false)
  if (E.isLeft(store)) return undefined
  const head = await store.right.get(HEAD_KEY)
  // Nothing was written, so a failure to close loses nothing.
  void (await store.right.close())
  return E.isLeft(head) ? undefined : head.right && openMark(context.seal, DOMAIN.head, head.right) !== 'mac'
}
