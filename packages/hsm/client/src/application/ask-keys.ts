import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { KeyFilter, KeyView, ReplyOf, RequestOf } from '@hsmlab/protocol'
import { garbageFailure } from '../failure.ts'
import { ABSENT_MILLIS, FIND_PAGE, FOUND_KEYS_MAX } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { persist } from './persist.ts'

export type Page = ReplyOf<'findKeys'>

const GARBAGE: AskResult<never> = E.left({ failure: garbageFailure, fate: 'refused' })

/** Requests one page of matching keys from one HSM. */
export const askPage = (
  application: ApplicationState,
  hsmSession: HsmSession,
  request: RequestOf<'findKeys'>,
): Promise<AskResult<Page>> =>
  persist(application, hsmSession, { silenceTimeout: ABSENT_MILLIS, isOptional: true }, ({ link }, options) =>
    ask(application.cluster, link, 'findKeys', request, options),
  )

export type KeyMatches = Readonly<{ handles: ReadonlyArray<KeyHandle>; keys: ReadonlyArray<KeyView> }>
export type FindOptions = Readonly<{ keysOnly: boolean; views: number }>

/**
 * Returns the handles of all matching keys on one HSM, and the attributes of the first `views` keys. Handles must increase from page to
 * page, or the search might never finish.
 */
export const findOn = async (
  application: ApplicationState,
  hsmSession: HsmSession,
  filter: KeyFilter,
  { keysOnly, views }: FindOptions,
): Promise<AskResult<KeyMatches>> => {
  const handles: KeyHandle[] = []
  let keys: ReadonlyArray<KeyView> = []
  for (let after = 0, pages = 1; ; pages += 1) {
    const limit = handles.length === 0 ? views : 0
    const page = await askPage(application, hsmSession, { filter, after, limit, keysOnly })
    if (E.isLeft(page)) return page
    if (handles.length === 0) keys = page.right.keys
    const before = after
    for (const handle of page.right.handles) {
      if (handle <= after) return GARBAGE
      handles.push(handle)
      after = handle
    }
    after = Math.max(after, page.right.lookedTo ?? 0)
    if (!page.right.more || after === before) return E.right({ handles, keys })
    if (handles.length > FOUND_KEYS_MAX || pages > FOUND_KEYS_MAX) return GARBAGE
  }
}

/** Reads the attributes of at most `FIND_PAGE` keys from one HSM. Keys deleted in the meantime are omitted. */
export const viewsOn = async (
  application: ApplicationState,
  hsmSession: HsmSession,
  among: ReadonlyArray<KeyHandle>,
): Promise<AskResult<ReadonlyArray<KeyView>>> => {
  const keys: KeyView[] = []
  // A response contains as many keys as fit into a frame, and at least one.
  for (let left = among; left.length > 0;) {
    const page = await askPage(application, hsmSession, { filter: {}, after: 0, limit: FIND_PAGE, among: left })
    if (E.isLeft(page)) return page
    const last = page.right.keys.at(-1)?.handle
    if (last === undefined) break
    keys.push(...page.right.keys)
    const rest = left.filter((handle) => handle > last)
    if (rest.length >= left.length) break
    left = rest
  }
  return E.right(keys)
}
