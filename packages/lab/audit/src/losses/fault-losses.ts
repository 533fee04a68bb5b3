import * as E from 'fp-ts/lib/Either.js'
import { foldOf } from '@hsmlab/aws-kit'
import { KMS } from '@hsmlab/aws-kms'
import { allClusters, type Cluster, hsmsOf, restorableFrom } from '@hsmlab/domain/cluster'
import { copyHsmState, type HsmState } from '@hsmlab/domain/hsm'
import { type AsyncResult, type Fault, type Loss, placesNamedBy, type Problem } from '@hsmlab/operator-api'
import { replayHsms } from '../backups/backup-contents.ts'
import { type Catalogue, foldController } from '../backups/list-backups.ts'
import { kmsKeysBackedBy } from '../backups/restore-effects.ts'
import { hasContents } from '../diff/cluster-items.ts'
import type { Item } from '../diff/item.ts'
import type { Logs } from '../logs/log-source.ts'
import { problemOfLog, serviceAway } from '../logs/out-of-reach.ts'
import { isDamage } from '../problem.ts'
import { foldLog, hsmFold } from '../replay/fold.ts'
import { type ContentLoss, heldItems, type Holders, holdersAfter, itemsOf, missingFrom } from './hsm-losses.ts'
import { lostDeletions, lostProtections } from './lost-protections.ts'
import { forecast, type Losses, unchecked } from './loss-logs.ts'

type Evidence = Pick<Catalogue, 'digestOf'> & Readonly<{ logs: Logs; active: ReadonlyArray<Fault> }>

/** The content of each backup that the cluster can restore, the newest first. `undefined`: no readable log has it. */
const backupContents = async (
  { logs, digestOf }: Evidence,
  { backups, source }: Cluster,
): AsyncResult<ReadonlyMap<string, HsmState | undefined>> => {
  const check = await logs.verifyBackups?.()
  if (check !== undefined && E.isLeft(check)) return check
  const ready = [...(source ? [source] : []), ...backups.filter(({ state, copy }) => state === 'READY' && !copy)]
  const states = new Map<string | undefined, HsmState | undefined>(ready.map(({ digest }) => [digest, undefined]))
  await replayHsms(
    logs,
    (id, state) => states.has(digestOf.get(id)) && states.set(digestOf.get(id), copyHsmState(state)),
  )
  const intact = ready.filter(({ backupId }) => check?.right.damaged.includes(backupId) !== true)
  return E.right(new Map(intact.toReversed().map(({ backupId, digest }) => [backupId, states.get(digest)])))
}

const withBackupIds = (
  losses: ReadonlyArray<ContentLoss>,
  before: ReadonlyArray<Item>,
  contents: ReadonlyMap<string, HsmState | undefined>,
): ReadonlyArray<ContentLoss> => {
  const nameOf = (loss: ContentLoss): string => ('handle' in loss ? loss.handle : loss.username)
  const found = new Map<string, string>()
  const names = new Set(losses.map(nameOf))
  let wanted = before.filter(({ kind, id }) => kind !== 'cluster' && names.has(id))
  for (const [backupId, state] of contents) {
    if (wanted.length === 0) break
    const missing = new Set(missingFrom('', wanted, itemsOf([state])).map(nameOf))
    for (const { id } of wanted) if (!missing.has(id)) found.set(id, backupId)
    wanted = wanted.filter(({ id }) => missing.has(id))
  }
  return losses.map((loss) => {
    const backupId = found.get(nameOf(loss))
    return backupId === undefined ? loss : { ...loss, backupId }
  })
}

const kmsLosses = async (
  { sources }: Logs,
  clusterId: string,
  lost: ReadonlyArray<Loss>,
): Promise<ReadonlyArray<Loss>> => {
  const handles = new Set(lost.flatMap((loss) => (loss.kind === 'key' ? loss.handle : [])))
  const source = sources.find(({ log }) => log === KMS.name)
  if (source === undefined || handles.size === 0) return []
  const kms = await foldLog(foldOf(KMS), source)
  if (E.isLeft(kms)) return [unchecked(kms.left)]
  return kmsKeysBackedBy(kms.right.state, clusterId, handles).map(({ arn: id, aliases: name }) => ({
    kind: 'kms-key',
    id,
    name,
  }))
}

const clusterLosses = async (
  evidence: Evidence,
  cluster: Cluster,
  faults: ReadonlyArray<Fault>,
): Promise<ReadonlyArray<Loss>> => {
  const [{ logs, active }, { clusterId }] = [evidence, cluster]
  const [states, unread, running] = [new Map<string, HsmState>(), new Map<string, Problem>(), new Set<string>()]
  for (const { hsmId, place } of hsmsOf(cluster)) {
    const source = logs.sources.find(({ log }) => log === hsmId)
    if (source?.live !== undefined) running.add(hsmId)
    const read = source ? await foldLog(hsmFold, source) : E.left(problemOfLog(place.availabilityZone, serviceAway))
    if (E.isRight(read) && hasContents(read.right.state)) states.set(hsmId, read.right.state)
    // An HSM with a damaged log has its content only as long as it runs.
    if (E.isLeft(read) && (running.has(hsmId) || !isDamage(read.left))) unread.set(hsmId, read.left)
  }
  const isIntact = (hsmId: string): boolean => states.has(hsmId) || unread.has(hsmId)
  const holders = (injected: ReadonlyArray<Fault>): Holders =>
    holdersAfter(cluster, injected, { isIntact, running, active })
  const statesOf = ({ keys, users }: Holders): Holders<HsmState> => ({
    keys: keys.flatMap((hsmId) => states.get(hsmId) ?? []),
    users: users.flatMap((hsmId) => states.get(hsmId) ?? []),
  })
  const [now, after] = [holders([]), holders(faults)]
  const before = heldItems(statesOf(now))
  const compareWith = (left: Holders<HsmState>) => {
    const items = heldItems(left)
    return {
      missing: missingFrom(clusterId, before, items),
      undone: [...lostDeletions(clusterId, before, items), ...lostProtections(clusterId, statesOf(now), left)],
    }
  }
  let lost = compareWith(statesOf(after))
  const isHarmless = lost.missing.length + lost.undone.length === 0
  // An unread HSM matters if it is harmed, or if it may have a copy of something that seems lost.
  const isHarmed = (hsmId: string): boolean =>
    !after.keys.includes(hsmId) || (now.users.includes(hsmId) && !after.users.includes(hsmId))
  const problems = now.keys.flatMap((hsmId) => (!isHarmless || isHarmed(hsmId) ? (unread.get(hsmId) ?? []) : []))
  if (problems.length > 0 || isHarmless) return problems.map(unchecked)

  const backups = await backupContents(evidence, cluster)
  const contents = E.isRight(backups) ? backups.right : new Map<string, never>()
  const restored = after.keys.length === 0 ? restorableFrom(cluster)?.backupId : undefined
  if (restored !== undefined && E.isLeft(backups)) return [unchecked(backups.left)]
  if (restored !== undefined && contents.has(restored)) {
    const content = contents.get(restored)
    if (content === undefined) return [unchecked({ message: `No readable log has the content of ${restored}.` })]
    lost = compareWith({ keys: [content], users: [content] })
  }
  const { missing, undone } = lost
  return [...(await kmsLosses(logs, clusterId, missing)), ...withBackupIds(missing, before, contents), ...undone]
}

/** What the clusters would lose if all `faults` happened now, during the `active` faults. */
export const faultLossesIn = async (
  logs: Logs,
  faults: ReadonlyArray<Fault>,
  active: ReadonlyArray<Fault>,
): AsyncResult<ReadonlyArray<Loss>> => {
  const controller = await foldController(logs)
  if (E.isLeft(controller)) return controller
  const { plane, digestOf } = controller.right
  const targets = faults.flatMap(placesNamedBy)
  const losses: Array<ReadonlyArray<Loss>> = []
  for (const cluster of allClusters(plane).filter(({ hsms }) => targets.some((target) => target in hsms)))
    losses.push(await clusterLosses({ logs, active, digestOf }, cluster, faults))
  return E.right(losses.flat())
}

/** `faultLossesIn` for a running instance. */
export const faultLosses = (dataDirectory: string, faults: ReadonlyArray<Fault>): AsyncResult<Losses> =>
  forecast(dataDirectory, async (logs, { call }) => {
    const listed = await call('chaosList', {})
    return E.isLeft(listed)
      ? listed
      : faultLossesIn(
          logs,
          faults,
          listed.right.active.map(({ fault }) => fault),
        )
  })
