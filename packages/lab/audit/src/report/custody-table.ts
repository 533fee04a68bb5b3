import { countText } from '@hsmlab/base'
import { personText } from '../actions/person.ts'
import { accountText, EVERY_ACCOUNT, timeText as utcText } from '../format.ts'
import type {
  BackupHolder,
  ClusterHolder,
  HeldKey,
  KeyExport,
  KeyName,
  KeySource,
  KmsHolder,
} from '../key-history/custody.ts'
import type { KeyHistory } from '../key-history/history.ts'
import type { Table } from './action-tables.ts'

type Row = readonly [where: string, who: string, detail: string]
type TimeFormat = (micros: number) => string

/** A larger group of similar rows is reduced to its last row. */
const SIMILAR_MAX = 3
/** The limit of each list, so that many exports do not hide the backups. */
const ROWS_MAX = 20
const GRANTEES_MAX = 5

const KEPT_AS = {
  copy: 'a copy does not expire',
  'never-expires': 'it is marked NeverExpires',
  'last-backup': "a cluster's last backup does not expire",
  'before-migration': 'it is kept for a change of the HSM type',
} as const

const nameText = ({ key, label }: KeyName): string => (label === '' ? key : `${key} ${JSON.stringify(label)}`)

const usersText = ({ owner, sharedWith }: HeldKey): string =>
  [`${owner} (owner)`, ...sharedWith.map((user) => `${user} (share)`)].join(', ')

const kmsRow = ({ arn, account, principals, grantees }: KmsHolder, granteesMax: number): Row => {
  const allowed = principals.map((each) => (each === EVERY_ACCOUNT ? 'every principal' : personText(each)))
  const more = grantees.length > granteesMax ? ` and ${grantees.length - granteesMax} more` : ''
  const grants =
    grantees.length === 0 ? '' : `; grants to ${grantees.slice(0, granteesMax).map(personText).join(', ')}${more}`
  return [
    `KMS in ${arn.split(':')[3]}`,
    `account ${account} (owner)`,
    `its policy names ${allowed.join(', ') || 'no principal'}${grants}`,
  ]
}

const clusterRow = (holder: ClusterHolder): Row => {
  const { clusterId, account, region, hsms, fromBackup, isDeleted } = holder
  const held = isDeleted ? `is deleted, but still on ${hsms.join(' ')}` : `on ${countText(hsms.length, 'HSM')}`
  const state = fromBackup === undefined ? held : `comes from ${fromBackup} with the next HSM`
  return [
    clusterId,
    [usersText(holder), ...(holder.staleShares ?? []).map((user) => `${user} (share on an outdated HSM)`)].join(', '),
    `${account === undefined ? '' : `${region}, account ${account}: `}${nameText(holder)} ${state}`,
  ]
}

const sourceRow = ({ how, by, through, atMicros, reference }: KeySource, timeText: TimeFormat): Row => {
  const other = through === undefined ? 'from outside' : `${how === 'derived' ? 'from' : 'under'} ${nameText(through)}`
  return ['its source', personText(by), `${how} ${other}, ${timeText(atMicros)}, ${reference}`]
}

const exportRow = (each: KeyExport, place: string, timeText: TimeFormat): Row => {
  const { by, wrappingKey, atMicros, reference, count } = each
  const how = wrappingKey === undefined ? 'read in the clear' : `wrapped under ${nameText(wrappingKey)}`
  return [
    'outside',
    personText(by),
    `${how}${count > 1 ? ` ×${count}` : ''}${place}, ${timeText(atMicros)}, ${reference}`,
  ]
}

const backupUsers = ({ keys }: BackupHolder): string =>
  [...new Set(keys?.flatMap(({ owner, sharedWith }) => [owner, ...sharedWith]))].join(', ')

const backupRow = (backup: BackupHolder, verb: string, timeText: TimeFormat): Row => {
  const { backupId, account, sharedWithAccounts, region, state, keys, untilMicros = 0, keptAs } = backup
  const content = keys === null ? 'may contain the key' : `${verb} for ${backupUsers(backup)}`
  const end = keptAs === undefined ? `until ${timeText(untilMicros)}` : `without an end: ${KEPT_AS[keptAs]}`
  const accounts = [accountText(account), ...sharedWithAccounts.map((each) => `${accountText(each)} (share)`)]
  const detail = backup.isDamaged ? 'missing or altered, so it cannot be restored' : `${content} ${end}`
  return [backupId, accounts.join(', '), `${region}${state === 'READY' ? '' : `, ${state}`}: ${detail}`]
}

const shortened = <Item>(
  items: ReadonlyArray<Item>,
  rowOf: (item: Item) => Row,
  kindOf: (item: Item) => unknown,
): ReadonlyArray<Row> => {
  const rows = [...Map.groupBy(items, (item) => JSON.stringify(kindOf(item))).values()].flatMap((similar): Row[] => {
    const last = similar.at(-1)
    if (last === undefined || similar.length <= SIMILAR_MAX) return similar.map(rowOf)
    const [where, who, detail] = rowOf(last)
    return [[where, who, `${detail} (and ${similar.length - 1} similar before it)`]]
  })
  const more = `and ${countText(rows.length - ROWS_MAX, 'more row')}: hsmlab audit key NAME --all`
  return rows.length > ROWS_MAX ? [...rows.slice(0, ROWS_MAX), ['', '', more]] : rows
}

/** The section on who could have a key, for the terminal, the report and the console. `isWhole` keeps all similar rows. */
export const custodyTable = (
  { custody, keys }: Pick<KeyHistory, 'custody' | 'keys'>,
  isWhole = false,
  timeText: TimeFormat = utcText,
): Table => {
  const head = { title: 'Who could have it now', columns: ['Where', 'Who', 'Detail'] }
  if (custody === undefined)
    return { ...head, rows: [['unknown', '?', 'The release that wrote this history did not record it.']] }
  const { kmsKeys, clusters, sources, exports, backups, unknown } = custody
  const rowsOf: typeof shortened = isWhole ? (items, rowOf) => items.map(rowOf) : shortened
  const own = keys.filter((key) => key.kind === 'hsm')
  const placeOf = (each: KeyExport): string =>
    (own.some(({ name }) => name === each.key) ? '' : ` as ${nameText(each)}`) +
    (own.every(({ clusterId }) => clusterId === each.clusterId) ? '' : ` in ${each.clusterId}`)
  // A restore does not bring back a deleted KMS key.
  const verb = clusters.length > 0 ? 'has the key' : `${keys[0]?.kind === 'kms' ? 'its HSM key' : 'the key'} can return`
  const isInHsms = own.length > 0
  const orNone = (where: string, rows: ReadonlyArray<Row>, isRelevant = isInHsms): ReadonlyArray<Row> => {
    if (rows.length > 0 || !isRelevant) return rows
    return [unknown.length === 0 ? [where, 'nobody', ''] : [where, '?', 'none in the logs that were read']]
  }
  const rows = [
    ...orNone(
      'in KMS',
      kmsKeys.map((key) => kmsRow(key, isWhole ? Infinity : GRANTEES_MAX)),
      keys[0]?.kind === 'kms',
    ),
    ...orNone(
      'in a cluster',
      rowsOf(clusters, clusterRow, (each) => [each.clusterId, usersText(each), each.isDeleted]),
    ),
    ...rowsOf(
      sources,
      (each) => sourceRow(each, timeText),
      ({ how, by, through }) => [how, by, through],
    ),
    ...orNone(
      'outside',
      rowsOf(
        exports,
        (each) => exportRow(each, placeOf(each), timeText),
        ({ by, clusterId, wrappingKey }) => [by, clusterId, wrappingKey],
      ),
    ),
    ...orNone(
      'in a backup',
      rowsOf(
        backups.toSorted((a, b) => (a.untilMicros ?? Number.MAX_VALUE) - (b.untilMicros ?? Number.MAX_VALUE)),
        (each) => backupRow(each, verb, timeText),
        (each) => [
          each.account,
          each.region,
          each.sharedWithAccounts,
          each.state,
          each.keptAs,
          each.isDamaged,
          backupUsers(each),
        ],
      ),
    ),
    ...unknown.map((text): Row => ['unknown', '?', text]),
  ]
  return { ...head, rows }
}
