import { countText } from '@hsmlab/base'
import type { NamedHolder } from '../key-history/user-history.ts'
import { timeText as utcText } from '../format.ts'
import type { KeyHistory } from '../key-history/history.ts'
import type { Access, Holder } from '../key-history/holder.ts'
import type { Column, Table } from './action-tables.ts'

const REASONS = { owner: 'owner', share: 'share', admin: "admin (can set a holder's password)" } as const

const UNRECORDED: Access = { holders: [], unknown: ['The release that wrote this history did not record it.'] }

const placeText = ({ via, clusterId, backups }: Holder): string => {
  if (backups === undefined) return via === 'clone' ? `in the clone ${clusterId}` : ''
  const { count, firstId, lastId } = backups
  return `in ${count === 1 ? firstId : `${lastId} and ${countText(count - 1, 'earlier backup')}`}`
}

/** The reason for the access, with its place and its conditions. */
export const whyText = (holder: Holder): string => {
  const { why, needsMfa, approvals, needsOpenSession, onlyOn } = holder
  return [
    REASONS[why],
    placeText(holder),
    needsMfa && 'with MFA',
    approvals &&
      (why === 'admin'
        ? `with the approval of ${countText(approvals, 'admin')}`
        : `signing needs ${countText(approvals, 'approval')}`),
    needsOpenSession && 'locked, but still logged in',
    onlyOn && `only on ${onlyOn.join(' ')}`,
  ]
    .filter(Boolean)
    .join(', ')
}

const tableOf = <Entry extends Holder>(
  title: string,
  { holders, unknown }: Access<Entry>,
  subjects: ReadonlyArray<Column<Entry>>,
  timeText: (micros: number) => string,
): Table => ({
  title,
  empty: 'none in this period',
  columns: [...subjects.map(([name]) => name), 'From', 'Until', 'Why'],
  rows: [
    // Views cut long tables, so the warnings come first.
    ...unknown.map((text) => [...subjects.map(() => '?'), '', '', text]),
    ...holders.map((holder) => [
      ...subjects.map(([, cell]) => cell(holder)),
      timeText(holder.fromMicros),
      holder.untilMicros === undefined ? 'now' : timeText(holder.untilMicros),
      whyText(holder),
    ]),
  ],
})

/** The section on who could use a key in the period. `undefined` for a key that no HSM has. */
export const accessTable = (
  { access, keys }: Pick<KeyHistory, 'access' | 'keys'>,
  timeText = utcText,
): Table | undefined => {
  if (access === undefined && keys.every(({ kind }) => kind === 'kms')) return undefined
  const hasCopies = new Set(access?.holders.map(({ key }) => key)).size > 1
  const copies: ReadonlyArray<Column<Holder>> = hasCopies ? [['Key', ({ key }) => key]] : []
  return tableOf('Who could use it', access ?? UNRECORDED, [['Who', ({ user }) => user], ...copies], timeText)
}

/** The section on the keys that one user could use in the period. */
export const usableKeysTable = (access: Access<NamedHolder>): Table =>
  tableOf('Could use', access, [['Key', ({ keyNames, key }) => keyNames?.name ?? key]], utcText)
