/** Explains searches that found no key. An HSM does not tell a client about hidden or deleted keys, so the cause comes from the logs. */

import type { Base64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { keyName, type KeyRecord, visibility } from '@hsmlab/domain/hsm'
import type { EmptySearch } from '@hsmlab/operator-api'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { isCurrent } from '../replay/departures.ts'
import { momentAtMachineTime, timeMovesIn } from '../replay/moment.ts'
import { hexOf, type HsmKey, keyAt, labelText } from './hsm-key.ts'
import { hsmKeysIn } from './hsm-keys.ts'

/** If several keys have the name, the first reason of this list is reported. */
const REASONS = [
  'not-on-hsm',
  'not-logged-in',
  'not-shared',
  'other-attributes',
  'created-later',
  'renamed',
  'deleted',
  'lost',
  'other-cluster',
  'other-class',
  'no-such-key',
  'unknown',
] as const

type Explanation = Readonly<{ reason: (typeof REASONS)[number]; cause: string; cure: string }>
export type ExplainedSearch = Pick<EmptySearch, 'atMicros' | 'count' | 'clusterId' | 'program'> &
  Readonly<{ caller?: string; sought: string }> &
  Explanation

type Template = EmptySearch['templates'][number]

const because = (reason: Explanation['reason'], cause: string, cure: string): Explanation => ({ reason, cause, cure })

const AGAIN = 'Search again.'
const NO_SUCH_KEY = because(
  'no-such-key',
  'The cluster has no such token key. A session key is visible only to the process that created it.',
  'Create the key, or correct the name. To see the keys: cloudhsm-cli key list',
)
const unknown = (problem: string): Explanation =>
  because('unknown', `The cause could not be checked. ${problem}`, 'See: hsmlab status')

const valueIn = ({ fixed, mutable }: KeyRecord, name: string): unknown =>
  (mutable as Record<string, unknown>)[name] ?? (fixed as Record<string, unknown>)[name]

const valueText = (name: string, value: unknown): string => {
  if (value === undefined || value === '') return 'unset'
  if (name === 'CKA_LABEL') return JSON.stringify(labelText(value as Base64))
  if (typeof value !== 'string') return JSON.stringify(value)
  return name === 'CKA_ID' ? `0x${hexOf(value as Base64)}` : value
}

const namingAttribute = (template: Template) => (template['CKA_LABEL'] ? 'CKA_LABEL' : 'CKA_ID')

const soughtText = ({ handle, templates: [template = {}] }: EmptySearch): string => {
  if (handle !== undefined) return `key ${handleText(handle)}`
  const name = namingAttribute(template)
  return `${name === 'CKA_ID' ? 'id' : 'label'} ${valueText(name, template[name])}`
}

const titleOf = (record: KeyRecord): string => `The ${keyName(record.mutable)} (${handleText(record.handle)})`

/** Explains a key that was not in the cluster at the time of the search. */
const whyAbsent = (key: HsmKey, title: string, { clusterId, atMicros }: EmptySearch): Explanation | undefined => {
  if (key.clusterId !== clusterId) {
    if (key.deletedAtMicros !== undefined || key.holders.length === 0) return NO_SUCH_KEY
    const cause = `${title} is in ${key.clusterId}, and the program searched in ${clusterId}.`
    return because('other-cluster', cause, `Configure the program for ${key.clusterId}.`)
  }
  if (atMicros < (key.steps[0]?.atMicros ?? 0))
    return because('created-later', `${title} did not exist yet.`, 'Start the program after the key is created.')
  if (atMicros < (key.deletedAtMicros ?? Infinity)) return undefined
  const by = key.steps.findLast(({ event }) => event._tag === 'Deleted')?.by
  return because('deleted', `${title} was deleted${by === undefined ? '' : ` by ${by}`}.`, replacementFix(key))
}

const replacementFix = ({ handle }: HsmKey): string =>
  `Create a new key, or restore a backup that has this key. See: hsmlab audit key ${handleText(handle)}`

/** `record` is the current state of the key. */
const whyHidden = (record: KeyRecord, user: string | undefined): Explanation => {
  const { owner, handle } = record
  const owned = `${titleOf(record)} belongs to ${owner}`
  if (user === undefined)
    return because(
      'not-logged-in',
      `${owned}, and the program was not logged in.`,
      `Log in as ${owner} before the search.`,
    )
  const share = `cloudhsm-cli key share --filter key-reference=${handleText(handle)} --username ${user} --role crypto-user`
  const approval = record.fixed.quorum === undefined ? '' : ", with the approval of the key's quorum"
  const fix =
    visibility(record, { username: user, role: 'crypto-user' }) === 'all'
      ? `The key is shared now. ${AGAIN}`
      : `Run as ${owner}${approval}: ${share}`
  return because('not-shared', `${owned}, and was not shared with ${user}.`, fix)
}

/** Explains a key that was visible, and had every recorded value of the template. */
const whyUnanswered = ({ holders }: HsmKey, title: string, template: Template): Explanation => {
  const unrecorded = Object.keys(template).filter((name) => template[name] === null)
  if (unrecorded.length > 0) {
    const cause = `${title} has another ${unrecorded.join(' or ')}, or no HSM that answered had the key.`
    return because('other-attributes', cause, 'Compare the search with: cloudhsm-cli key list --verbose')
  }
  const where = holders.length === 0 ? '' : ` It is now on ${holders.join(', ')}.`
  const cause = `${title} or its latest change was on none of the HSMs that answered.${where}`
  return because('not-on-hsm', cause, 'Search again when the HSMs are reachable and synchronized. See: hsmlab status')
}

/** Returns `undefined` if the key never had the sought name. The time of `search` is on the Region's clock. */
const explainKey = (
  key: HsmKey,
  search: EmptySearch,
  template: Template,
  hasAllLogs: boolean,
): Explanation | undefined => {
  const { handle, user, role = 'crypto-user', atMicros } = search
  const naming = namingAttribute(template)
  const hasName = (each: KeyRecord | undefined): boolean =>
    handle === undefined ? each?.mutable[naming] === template[naming] : key.handle === handle
  const current = key.record
  if (
    current === undefined ||
    !(hasName(current) || key.versions.some(({ record }) => record !== undefined && hasName(record)))
  )
    return undefined
  const title = titleOf(current)
  const isOtherClass = (template['CKA_CLASS'] ?? current.fixed.CKA_CLASS) !== current.fixed.CKA_CLASS
  const isLost = hasAllLogs && key.holders.length === 0 && key.deletedAtMicros === undefined
  const absent =
    whyAbsent(key, title, search) ??
    (isLost ? because('lost', `${title} is on no HSM of the cluster any more.`, replacementFix(key)) : undefined)
  if (absent !== undefined) return isOtherClass ? undefined : absent
  const then = keyAt(key, atMicros)
  const record = then ?? current
  if (!hasName(record) || (then === undefined && key.steps.length > 0 && hasAllLogs)) {
    if (isOtherClass) return undefined
    return hasName(current)
      ? because('renamed', `${title} was changed after the search.`, AGAIN)
      : because(
          'renamed',
          `${title} no longer has this ${naming}.`,
          `Search for ${valueText(naming, current.mutable[naming])}.`,
        )
  }
  const differences = Object.entries(template)
    .filter(([name, value]) => value !== null && value !== valueIn(record, name))
    .map(([name, value]) => `${name} is ${valueText(name, valueIn(record, name))}, not ${valueText(name, value)}`)
  if (differences.length > 0) {
    const cause = `${title} did not match: its ${differences.join('; ')}.`
    return because(
      isOtherClass ? 'other-class' : 'other-attributes',
      cause,
      'Correct the search, or create a key with these attributes.',
    )
  }
  const isVisible = visibility(record, user === undefined ? undefined : { username: user, role }) !== 'none'
  return isVisible ? whyUnanswered(key, title, template) : whyHidden(current, user)
}

const explained = (search: EmptySearch, explanation: Explanation): ExplainedSearch => {
  const { atMicros, count, clusterId, program, user } = search
  return {
    atMicros,
    count,
    clusterId,
    program,
    ...(user && { caller: user }),
    sought: soughtText(search),
    ...explanation,
  }
}

/** A search whose cause is unknown, because the logs cannot be read. */
export const unexplainedSearch = (search: EmptySearch, problem: string): ExplainedSearch =>
  explained(search, unknown(problem))

/** Reads the logs of all HSMs once. The times of the results stay on the machine's clock. */
export const explainSearches = async (
  logs: Logs,
  searches: ReadonlyArray<EmptySearch>,
): Promise<ReadonlyArray<ExplainedSearch>> => {
  const moves = await timeMovesIn(logs)
  const { keys, broken } = await hsmKeysIn(logs, moves)
  const absent = logs.sources.filter((source) => source.absent !== undefined && isOfHsms(source.log))
  const unread = [...new Set([...absent, ...broken.filter(isCurrent)].map(({ log }) => log))]
  const newestFirst = keys.toSorted((a, b) => (b.steps[0]?.atMicros ?? 0) - (a.steps[0]?.atMicros ?? 0))
  return searches.map((search) => {
    const timed = { ...search, atMicros: momentAtMachineTime(moves, search.atMicros).regionMicros }
    const [best = NO_SUCH_KEY] = search.templates
      .flatMap((template) => newestFirst.flatMap((key) => explainKey(key, timed, template, unread.length === 0) ?? []))
      .sort((a, b) => REASONS.indexOf(a.reason) - REASONS.indexOf(b.reason))
    return best === NO_SUCH_KEY && unread.length > 0
      ? unexplainedSearch(search, `The key may be in a log that cannot be read: ${unread.join(', ')}.`)
      : explained(search, best)
  })
}
