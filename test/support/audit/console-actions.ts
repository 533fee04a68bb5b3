import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import type { ActionPage } from '@hsmlab/audit'
import type { HistoryMethods, ParamsOf } from '@hsmlab/operator-api'

export type ActionQuery = ParamsOf<HistoryMethods['actions']>

/** All pages of the console's list of actions. `lines` are sorted oldest first. */
export const consoleActions = async (
  data: string,
  query: ActionQuery = {},
): Promise<ActionPage & Readonly<{ lines: ActionPage['rows'] }>> => {
  const rows: Array<ActionPage['rows'][number]> = []
  for (;;) {
    const answer = await withControl(data, (control) => control.call('actions', { ...query, from: rows.length }))
    if (E.isLeft(answer)) throw new Error(answer.left.message)
    const page = answer.right.page as ActionPage
    rows.push(...page.rows)
    if (rows.length >= page.total) return { ...page, lines: rows.reverse() }
  }
}
