import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { KeyValueStore } from '@hsmlab/ports'
import type { LogRolledBack } from './failure.ts'
import type { LogContext } from './log-context.ts'
import { type Mark, openMark } from './mark.ts'
import type { Head } from './record.ts'
import { DOMAIN } from './seal.ts'
import { headAt } from './walk.ts'

/** The mark in the copy of the head file. A copy that is damaged, or that belongs to another log, proves nothing and counts as missing. */
export const readHeadCopy = ({ disk, seal, identity }: LogContext): Mark | undefined => {
  const cell = disk.nvram.readCopy?.()
  const mark = cell && openMark(seal, DOMAIN.cell, cell)
  return typeof mark === 'object' && mark.identity === identity ? mark : undefined
}

/** Refuses an intact log that lacks records which the copy of its head file remembers. */
export const compareWithHeadCopy = async (
  context: LogContext,
  store: KeyValueStore,
  head: Head,
): Promise<E.Either<LogRolledBack, void>> => {
  const copy = readHeadCopy(context)
  if (copy === undefined) return E.right(undefined)
  const older = E.left<LogRolledBack>({
    _tag: 'LogRolledBack',
    remembered: copy.revision,
    found: head.revision,
    isOlderCopy: true,
  })
  if (copy.revision > head.revision) return older
  const known = copy.revision === head.revision ? E.right(head) : await headAt(context, store, copy.revision)
  // An unreadable record before the newest snapshot is reported by the background check.
  return E.isLeft(known) || equalBytes(known.right.hash, copy.hash) ? E.right(undefined) : older
}
