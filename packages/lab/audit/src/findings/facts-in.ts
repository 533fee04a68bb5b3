import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { CLOUDWATCH, alarmDefectsOf } from '@hsmlab/aws-cloudwatch'
import { type Cluster, hsmsOf, isInService } from '@hsmlab/domain/cluster'
import { hasAccount } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { trailGaps } from '../actions/trail-gaps.ts'
import { backupsIn } from '../keys/backups.ts'
import { type KeyIndex, keyIndexIn } from '../keys/key-index.ts'
import { sinkGaps } from '../keys/sink-gaps.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { resetsOf } from '../open/resets.ts'
import { foldLog } from '../replay/fold.ts'
import { momentOf, type HistoryPoint } from '../replay/history-point.ts'
import { clockGapsAt } from '../actions/clock-watch.ts'
import { clockOf, type Moment, momentAtMachineTime } from '../replay/moment.ts'
import { sharedBackupsIn } from './backup-facts.ts'
import { withDiscardedUses } from './discarded-uses.ts'
import type { ClusterFacts, Facts } from './facts.ts'
import { hsmKeyFactsIn, hsmUsesIn } from './hsm-key-facts.ts'
import { hsmUsers } from './hsm-users.ts'
import { kmsFactsIn } from './kms-facts.ts'

/** `at` is the point in history to evaluate. The default is now. */
export type FactsOptions = Readonly<{ at?: HistoryPoint | undefined; progress?: Progress | undefined }>

/** The keys and users of the whole logs, from a caller that has already read them. `cutMicros` is the machine's time of their cut. */
export type IndexedLogs = Readonly<{ index: KeyIndex; users: ReturnType<typeof hsmUsers>; cutMicros: number }>

const alarmsIn = async (
  { sources }: Logs,
  clusters: ReadonlyArray<Cluster>,
  end: Moment | undefined,
): Promise<Pick<Facts, 'alarms' | 'broken'>> => {
  const source = sources.find(({ log }) => log === CLOUDWATCH.name)
  if (source === undefined) return { alarms: [], broken: [] }
  const folded = await foldLog(CLOUDWATCH, source, end === undefined ? {} : { atMicros: end.regionMicros })
  if (E.isLeft(folded)) return { alarms: [], broken: [{ log: source.log, ...folded.left }] }
  const known = clusters.map((cluster) => ({ ...cluster, hsmIds: hsmsOf(cluster).map(({ hsmId }) => hsmId) }))
  return {
    alarms: folded.right.state.alarms.valuesArray().map((alarm) => ({ alarm, defects: alarmDefectsOf(alarm, known) })),
    broken: [],
  }
}

/**
 * Collects the input of the rules and the inventory, in time linear in the size of the logs. Fails if the controller's log is unreadable or
 * `at` is outside the history. Other damaged logs are read up to the damage and listed in `broken`.
 */
export const factsIn = async (
  source: Logs,
  { at, progress }: FactsOptions = {},
  indexed?: IndexedLogs,
): AsyncResult<Facts> => {
  const { users = hsmUsers(), cutMicros = Date.now() * 1000 } = indexed ?? {}
  const logs = withProgress(source, progress)
  const moment = at === undefined ? E.right(undefined) : await momentOf(logs, at)
  if (E.isLeft(moment)) return moment
  const end = moment.right
  const index = indexed?.index ?? (await keyIndexIn(logs, end, users.watch))
  const backups = await backupsIn(logs, index, end)
  if (E.isLeft(backups)) return backups
  const { clusters } = backups.right
  const active = clusters.filter(({ phase }) => phase === 'ACTIVE')
  const living = clusters.filter(({ phase }) => phase !== 'DELETED')
  const cloudwatch = await alarmsIn(logs, living, end)
  const uses = await hsmUsesIn(logs, index, users, end)
  const atMicros = end?.regionMicros ?? momentAtMachineTime(index.moves, cutMicros).regionMicros
  const kms = await kmsFactsIn(logs, index, end, end?.machineMicros ?? cutMicros)
  const trail = kms.kmsKeys.length === 0 ? { gaps: [], broken: [] } : await trailGaps(logs)
  const callGaps = trail.gaps.filter(({ fromMicros }) => fromMicros <= (end?.regionMicros ?? Infinity))
  const misdated = await clockGapsAt(logs, [end?.regionMicros], (log) => log === 'controller' || isUsesLog(log))
  const gaps = [...uses.gaps, ...callGaps, ...sinkGaps(logs, index.moves), ...misdated]
  const areCallsRead = trail.broken.length === 0 && !kms.broken.some(({ log }) => log === EVENTS_LOG)
  const keyFactsOf = hsmKeyFactsIn(index, uses)

  const clusterFacts = (cluster: Cluster): ClusterFacts => {
    const { clusterId, account, region, hsmType, subnets } = cluster
    const members = hsmsOf(cluster).filter(isInService)
    const hsms = members
      .filter(({ hsmId }) => !index.broken.some(({ log }) => log === hsmId))
      .flatMap(({ hsmId, place }) => users.factsOf(hsmId, place.availabilityZone) ?? [])
    const admins = hsms.flatMap((hsm) => [...hsm.users].flatMap(([name, { role }]) => (role === 'admin' ? [name] : [])))
    const keys = index.hsmKeys.flatMap((key) => (key.clusterId === clusterId && keyFactsOf(key, hsms.length > 0)) || [])
    return {
      clusterId,
      firstId: backups.right.firstIdOf(clusterId),
      account,
      region,
      hsmType,
      zones: subnets.map(({ availabilityZone }) => availabilityZone),
      servedZones: [...new Set(members.map(({ place }) => place.availabilityZone))],
      isOnlyOne: active.length === 1,
      hsms,
      admins: [...new Set(admins)].filter((name) => hasAccount(hsms, name, 'admin')),
      keys: new Map(keys.map((key) => [key.handle, key])),
      applications: new Map(
        keys.flatMap(({ owner }) => {
          const use = uses.applications.get(users.accountOf(clusterId, owner))
          return use === undefined ? [] : [[owner, use]]
        }),
      ),
    }
  }
  const facts = {
    atMicros,
    ...clockOf(index.moves),
    ...resetsOf(logs, index.moves),
    usesCountedSinceMicros: uses.countedSinceMicros,
    ...(gaps.length > 0 && { gaps }),
    lostReads: uses.lostReads,
    clusters: active.map(clusterFacts),
    kmsKeys: kms.kmsKeys.map((key) =>
      areCallsRead && callGaps.every(({ toMicros, isMisdated }) => isMisdated === true || toMicros <= key.made.atMicros)
        ? key
        : { ...key, mayLackUses: true },
    ),
    formerClusters: clusters.filter(({ phase }) => phase !== 'ACTIVE').map(clusterFacts),
    sharedBackups: await sharedBackupsIn(logs, backups.right, end),
    deletedKmsKeys: kms.deletedKmsKeys,
    stores: kms.stores,
    alarms: cloudwatch.alarms,
    broken: [
      ...index.broken,
      ...uses.broken,
      ...(kms.broken.length > 0 ? kms.broken : trail.broken),
      ...cloudwatch.broken,
    ],
  }
  return E.right(withDiscardedUses(facts, logs.resetRecord, end?.regionMicros))
}
