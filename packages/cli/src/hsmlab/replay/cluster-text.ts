import { type ClusterContents, type History, type HsmDifference, pointText, type ReplayedCluster } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { verbatim } from '../colour.ts'
import { textTable } from '../table.ts'
import { summaryLines, valueText } from './diff-text.ts'

type Member = ClusterContents['keys'][number]

const fieldLines = (fields: Member['fields'], name?: string): ReadonlyArray<string> =>
  summaryLines({
    name,
    fields: Object.entries(fields).flatMap(([each, to]) => (to === undefined ? [] : { name: each, to })),
  })

const indented = (indent: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  lines.map((line) => verbatim(`${indent}${visible(line)}`))

/** The first line says who can use the key. */
const keyDetails = ({ name, fields }: Member): ReadonlyArray<string> => {
  const access = ['owner', 'shared-users', 'use-quorum', 'manage-quorum'].filter((each) => each in fields)
  const others = Object.fromEntries(Object.entries(fields).filter(([each]) => !access.includes(each)))
  return [access.map((each) => `${each}: ${valueText(fields[each])}`).join(', '), ...fieldLines(others, name)]
}

const titleOf = ({ id, name = '' }: Member): string => verbatim(visible(`${id}  ${name}`.trimEnd()))

const differenceLines = (each: HsmDifference): ReadonlyArray<string> => {
  const { hsmId, kind, difference, fields } = each
  const subject = kind === 'settings' ? 'the settings' : `${kind} ${titleOf(each)}`
  switch (difference) {
    case 'missing':
      return [`  ${hsmId} lacks ${subject}`]
    case 'undeleted':
      return [
        `  ${hsmId} still has the deleted ${subject}`,
        ...indented('      ', kind === 'key' ? keyDetails(each) : []),
      ]
    case 'different': {
      const values = Object.entries(fields).map(([name, value]) => `${name}: ${valueText(value)}`)
      return [`  ${hsmId} differs in ${subject}`, ...indented('      ', [values.join(', ')])]
    }
  }
}

type ClusterKeys = Omit<ClusterContents, 'users' | 'settings'>

const agreementText = ({ clusterId, hsmIds, differences }: ClusterKeys, agreement: string): string => {
  if (differences.length > 0)
    return [`Differences between the HSMs of ${clusterId}`, ...differences.flatMap(differenceLines)].join('\n')
  return hsmIds.length === 1
    ? `This state is from ${hsmIds[0]} alone.`
    : `${hsmIds.length} HSMs were compared. ${agreement}`
}

/** The keys of a cluster, and the differences between its HSMs. `agreement` is the sentence for HSMs without differences. */
export const keysText = (contents: ClusterKeys, agreement: string): string => {
  const lines = contents.keys.flatMap((key) => [`  ${titleOf(key)}`, ...indented('      ', keyDetails(key))])
  return `Keys of ${contents.clusterId}\n${lines.join('\n') || '  none'}\n\n${agreementText(contents, agreement)}`
}

const contentsSections = (contents: ClusterContents): ReadonlyArray<string> => {
  const { clusterId, users } = contents
  const userRows = users.map(({ id, fields: { role, 'cluster-coverage': coverage, ...fields } }) => [
    'user',
    id,
    valueText(role),
    fieldLines(coverage === 'full' ? fields : { 'cluster-coverage': coverage, ...fields }).join(', '),
  ])
  return [
    `Users of ${clusterId}\n${textTable(userRows, '  ')}`,
    keysText(contents, 'They have the same users, keys and settings.'),
  ]
}

const headingLines = (
  { clusterId, state, hsmType, mode, hsms, restoringBackupId }: ReplayedCluster,
  history: History,
): ReadonlyArray<string> => {
  const rows = hsms.map(({ hsmId, availabilityZone, eniIp, state: hsmState }) => {
    const log = history.hsms.find((each) => each.hsmId === hsmId)
    const remark = log === undefined ? 'not compared' : log.phase === 'ZEROIZED' ? 'zeroized' : ''
    return [availabilityZone, log ? pointText(hsmId, log.records) : hsmId, eniIp, hsmState, remark]
  })
  const clone = restoringBackupId === undefined ? '' : `  clone of a restore of ${restoringBackupId}`
  return [`${clusterId}  ${state}  ${hsmType}  ${mode}${clone}`, ...(rows.length === 0 ? [] : [textTable(rows, '  ')])]
}

/** A cluster with its HSMs, its merged users and keys, and the differences between the HSMs. `contents` is missing if it is unknown. */
export const clusterText = (clusterId: string, history: History, contents: ClusterContents | undefined): string => {
  const cluster = history.clusters.find((each) => each.clusterId === clusterId)
  const heading = cluster === undefined ? [clusterId] : headingLines(cluster, history)
  if (contents === undefined)
    return [...heading, '  UNKNOWN: Its users and keys are only in logs that cannot be read.'].join('\n')
  if (contents.hsmIds.length === 0) return [...heading, '  No active HSM has users or keys.'].join('\n')
  return [
    [...heading, ...indented('  ', fieldLines(contents.settings))].join('\n'),
    ...contentsSections(contents),
  ].join('\n\n')
}
