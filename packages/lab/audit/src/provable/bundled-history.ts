import * as t from 'io-ts'
import { Resets } from '@hsmlab/operator-api'
import { byTime } from '../actions/action.ts'
import type { KeyHistory } from '../key-history/history.ts'
import { isUsesLog } from '../logs/log-identity.ts'

const MINUTE_MICROS = 60_000_000

const Time = t.refinement(t.number, (micros) => micros >= 0 && micros <= Number.MAX_SAFE_INTEGER)
const Texts = t.array(t.string)
const texts = <Name extends string>(...names: ReadonlyArray<Name>) =>
  Object.fromEntries(names.map((name) => [name, t.string])) as Record<Name, t.StringC>
const listOf = <Props extends t.Props>(props: Props, optional: t.Props = {}) =>
  t.array(t.intersection([t.type(props), t.partial(optional)]))

const Subject = { ...texts('reference', 'kind', 'key', 'by', 'through', 'what', 'detail'), count: t.number }
const MORE = { script: t.string, lastMicros: Time, clusterId: t.string, deletedAtMicros: Time }
const HsmKey = t.type({
  kind: t.literal('hsm'),
  ...texts('label', 'id', 'algorithm', 'owner'),
  sharedWith: Texts,
  hsms: Texts,
  attributes: t.UnknownRecord,
  quorum: t.union([t.type({ manage: t.number, use: t.number }), t.undefined]),
})
const KmsKey = t.type({
  kind: t.literal('kms'),
  ...texts('spec', 'origin', 'state'),
  aliases: Texts,
  grants: t.UnknownArray,
})

const KeyName = texts('key', 'label')
const HeldKey = { ...KeyName, owner: t.string, sharedWith: Texts }
const Event = { ...texts('reference', 'by'), atMicros: Time }
const Custody = t.type({
  kmsKeys: listOf({ ...texts('arn', 'account'), principals: Texts, grantees: Texts }),
  clusters: listOf(
    { ...HeldKey, clusterId: t.string, hsms: Texts },
    { ...texts('account', 'region', 'fromBackup'), staleShares: Texts },
  ),
  sources: listOf({ ...Event, how: t.string }, { through: t.type(KeyName) }),
  exports: listOf({ ...Event, ...KeyName, clusterId: t.string, count: t.number }, { wrappingKey: t.type(KeyName) }),
  backups: listOf(
    {
      ...texts('backupId', 'account', 'region', 'state'),
      sharedWithAccounts: Texts,
      keys: t.union([listOf(HeldKey), t.null]),
    },
    { untilMicros: Time, keptAs: t.string },
  ),
  unknown: Texts,
})

const Access = t.type({
  holders: listOf(
    { ...texts('user', 'clusterId', 'key'), why: t.keyof({ owner: null, share: null, admin: null }), fromMicros: Time },
    {
      untilMicros: Time,
      approvals: t.number,
      onlyOn: Texts,
      backups: t.type({ count: t.number, ...texts('firstId', 'lastId') }),
    },
  ),
  unknown: Texts,
})

/** The members that the text of a history needs. Anybody can sign a bundle with a key of their own, so they are checked. */
const Printable = t.intersection([
  t.type({
    keys: t.array(t.intersection([t.union([HsmKey, KmsKey]), t.partial(MORE)])),
    lines: listOf({ ...Subject, atMicros: Time }, MORE),
    totals: listOf({ ...Subject, firstMicros: Time, lastMicros: Time }, MORE),
    dependants: listOf(texts('kind', 'name')),
    usesCountedSinceMicros: t.union([Time, t.null]),
    namesakes: Texts,
    gaps: listOf({ ...texts('log', 'why'), fromMicros: Time, toMicros: Time }),
    broken: listOf(texts('log', 'message')),
  }),
  t.partial({
    fromMicros: Time,
    toMicros: Time,
    aheadMicros: Time,
    resets: Resets,
    blindSpots: Texts,
    custody: Custody,
    access: Access,
  }),
])

const isCount = ({ reference }: Readonly<{ reference: string }>): boolean => isUsesLog(reference.split('/')[0] ?? '')

/** The history in a bundle, or `undefined` if it is malformed. Release 0.3.0 dated its counts by the minute, and did not mark them. */
export const bundledHistory = (keyHistory: unknown): KeyHistory | undefined => {
  if (!Printable.is(keyHistory)) return undefined
  const history = keyHistory as unknown as KeyHistory
  if (!history.lines.some((line) => isCount(line) && line.lastMicros === undefined)) return history
  const endOf = (micros: number): number => micros - (micros % MINUTE_MICROS) + MINUTE_MICROS - 1
  const lines = history.lines.map((line) =>
    isCount(line) ? { ...line, lastMicros: endOf(line.atMicros), isMinute: true as const } : line,
  )
  const totals = history.totals.map((total) => (isCount(total) ? { ...total, isMinute: true as const } : total))
  return { ...history, lines: lines.sort(byTime), totals }
}
