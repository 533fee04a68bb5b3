import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import type { BackupId } from '@hsmlab/domain'
import {
  allBackups,
  allClusters,
  type Cluster,
  clustersOf,
  hasContent,
  hsmSubnets,
  neededBackups,
  newestBackup,
  storedBackups,
} from '@hsmlab/domain/cluster'
import { logProblem } from '@hsmlab/event-store'
import { longPolls, subject } from '@hsmlab/ports'
import { ClusterMemberships, MembershipsRequest, subjects } from '@hsmlab/protocol'
import { serveReachability } from '@hsmlab/reachability'
import { backupRequests } from './backup-requests.ts'
import type { Controller } from './controller.ts'
import type { ControllerEnv, ControllerIdentity } from './controller-env.ts'
import { CONTROLLER_LOG } from './controller-fold.ts'
import { type ControllerLog, type ControllerOpenFailure, openControllerLog } from './controller-log.ts'
import { controllerDueWork } from './due-work.ts'
import { fallbackProblems } from './fallbacks.ts'
import { logGapProblems, lostBackupProblems, readyBackups, withLogGaps } from './log-gaps.ts'
import { controllerNetworks } from './networks.ts'
import { NORMAL_PACE, paceWith, paceWithJoin } from './pace.ts'
import { plan } from './plan.ts'
import { withHindrances } from './hindrances.ts'
import { connectHsmNodes } from './hsm-nodes.ts'
import { controllerRequests } from './requests.ts'
import { sightings } from './sightings.ts'
import { signedFormerHsms, signedMembership, signedTrustAnchors } from './signed-membership.ts'
import { stepExecutor } from './steps.ts'
import { stepRunner } from './step-runner.ts'
import { until } from './until.ts'
import { openVault, type Vault, vaultProblem } from './vault.ts'
import { watchHsmNodes } from './watch.ts'

/** Clients can connect to the cluster: its HSMs have a cluster certificate. */
const isReachable = ({ phase }: Cluster): boolean => phase === 'INITIALIZED' || phase === 'ACTIVE'

/** Long enough for the command to one HSM to time out, and for another HSM to take over. */
const BACKUP_COMMANDS_MAX = 3

const runController = (
  env: ControllerEnv,
  identity: ControllerIdentity,
  log: ControllerLog,
  vault: Vault,
): Controller => {
  const { bus, clock, engine, logger } = env
  const { settings, signingKey } = identity
  const seen = sightings(clock, settings.pollMillis, log.now)
  const listeners = new Set<() => void>()
  const sight = seen.of
  let pace = NORMAL_PACE

  const planNow = () => plan(log.durable().plane, { sight, settings, pace, nowMicros: log.now() })
  const hsmNodes = connectHsmNodes(
    env,
    identity,
    (zone, { hsmId, what }) => {
      logger.log('info', 'notification from an hsm-node', { hsmId, what })
      watch.look(zone)
    },
    (zone) => watch.look(zone),
  )
  const execute = stepExecutor({ env, identity, log, hsmNodes, vault, sightings: seen })
  const runner = stepRunner(clock, settings.retryMillis, execute, planNow)
  const changed = (): void => {
    runner.follow(planNow())
    for (const listener of listeners) listener()
  }
  const watch = watchHsmNodes(env, { log, hsmNodes, sightings: seen, settings, onSight: changed })

  const viewOf = (cluster: Cluster): Cluster => withHindrances(withLogGaps(cluster), { sight, settings })

  const polls = longPolls(clock)
  const memberships = async (question: Uint8Array): Promise<ClusterMemberships> => {
    const parsed = question.length === 0 ? undefined : parseJsonBytes(question)
    const request = MembershipsRequest.is(parsed) ? parsed : undefined
    await polls.holdWhile(() => log.durable().position === request?.heldAt)
    const clusters = allClusters(log.durable().plane).filter(isReachable)
    const members = clusters.flatMap(({ membership }) => membership.members)
    const fullDisks = members.filter((hsmId) => sight(hsmId).description?.isDiskFull === true)
    const subnets = hsmSubnets(log.durable().plane)
    const trustAnchors = request ? signedTrustAnchors(engine, signingKey, clusters, request.trustAnchorsBut) : []
    return {
      memberships: clusters.map((cluster) => signedMembership(engine, signingKey, cluster)),
      ...(request && { position: log.durable().position }),
      ...(request?.withFormer && { former: signedFormerHsms(engine, signingKey, allClusters(log.durable().plane)) }),
      ...(subnets.length > 0 && { subnets }),
      ...(fullDisks.length > 0 && { fullDisks }),
      ...(trustAnchors.length > 0 && { trustAnchors }),
    }
  }

  const networks = controllerNetworks(hsmNodes, log)
  const ends = [
    log.onDurable(changed),
    log.onDurable(polls.check),
    polls.close,
    log.onStopped(() => {
      logger.log('error', 'controller log: stopped permanently')
      runner.stop()
      watch.stop()
    }),
    bus.serve(subject(subjects.memberships), async (question) =>
      utf8Bytes(canonicalJson(ClusterMemberships.encode(await memberships(question)))),
    ),
    serveReachability(env, {
      signingKey: signingKey.privateKey,
      reachableFrom: networks.reachableFrom,
      onChange: log.onDurable,
    }),
  ]
  changed()
  const onChange: Controller['onChange'] = (listener) => {
    listeners.add(listener)
    return () => void listeners.delete(listener)
  }

  const backUp: Controller['backUp'] = async (clusterId) => {
    const cluster = (): Cluster | undefined => log.durable().plane.clusters[clusterId]
    const descriptions = () => Object.values(cluster()?.hsms ?? {}).map(({ hsmId }) => sight(hsmId).description)
    const isDiskFull = (): boolean =>
      vault.isFull() ||
      log.trouble()?.cause._tag === 'StoreFull' ||
      (descriptions().length > 0 && descriptions().every((description) => description?.isDiskFull))
    if (env.isVaultLow?.() === true || (vault.isFull() && E.isLeft(await vault.checkWritable())))
      return E.left('disk-full')
    // A backup in progress may lack the newest keys, so it does not count.
    const isBusy = [...planNow().values()].some((step) => step.kind === 'takeBackup' && step.clusterId === clusterId)
    const wanted = (cluster()?.backupsTaken ?? 0) + (isBusy ? 2 : 1)
    const isDone = (): boolean => (cluster()?.backupsTaken ?? 0) >= wanted
    const want = (count: number): void => {
      pace = { ...pace, backupsWanted: new Map(pace.backupsWanted).set(clusterId, count) }
      runner.follow(planNow())
    }
    const isRefused = (): boolean => isDiskFull() || descriptions().some((description) => description?.isBackupTooLarge)
    want(wanted)
    await until(clock, onChange, BACKUP_COMMANDS_MAX * settings.commandMillis, () => isDone() || isRefused())
    if (pace.backupsWanted.get(clusterId) === wanted) want(0)
    const backup = isDone() ? newestBackup(cluster() ?? { backups: [] }) : undefined
    return backup === undefined ? E.left(isDiskFull() ? 'disk-full' : 'not-delivered') : E.right(backup.backupId)
  }

  const requestsTo = (to: ControllerLog) => ({
    ...controllerRequests(env, to, vault, networks, seen, hsmNodes),
    ...backupRequests(env, identity, to, networks.sharedThroughRam),
    ...controllerNetworks(hsmNodes, to).face,
  })

  const controller: Controller = {
    ...requestsTo(log),
    causedBy: (cause) => {
      const submit: ControllerLog['submit'] = (command) => log.submit(command, cause)
      const submitNetwork: ControllerLog['submitNetwork'] = (command) => log.submitNetwork(command, cause)
      return { ...controller, ...requestsTo({ ...log, submit, submitNetwork }) }
    },
    causes: log.causes,
    clusters: (accountRegion) => {
      const since = log.now() - settings.deletedShownMillis * 1000
      return clustersOf(log.durable().plane, accountRegion)
        .filter((cluster) => cluster.phase !== 'DELETED' || cluster.since >= since)
        .map(viewOf)
    },
    viewOf,
    refreshJoining: watch.refreshJoining,
    refreshAll: watch.refreshAll,
    recentlyBroken: watch.recentlyBroken,
    showsTransitions: settings.showsTransitions,
    settings,
    backUp,
    dueWork: controllerDueWork(env, { log, settings, plan: planNow, planAgain: runner.planAgain, onChange }),
    setFaults: (faults) => {
      pace = paceWith(pace, faults, log.durable().plane)
      runner.follow(planNow())
    },
    hurry: (clusterId) => {
      if (![...planNow().values()].some((step) => step.clusterId === clusterId && step.waitMillis > 0)) return
      pace = { ...pace, hurriedMicros: new Map([...pace.hurriedMicros, [clusterId, log.now()]]) }
      runner.planAgain()
    },
    delayJoin: (hsmId) => {
      pace = paceWithJoin(pace, hsmId, log.durable().plane)
    },
    isDelayed: (hsm) =>
      hsm.state === 'CREATE_IN_PROGRESS' && (settings.delays.createHsm > 0 || (pace.holdsJoins && hasContent(hsm))),
    state: log.durable,
    store: log.store,
    verifyBackups: async () => {
      const backups = storedBackups(log.durable().plane)
      const damaged = await vault.verify(backups)
      if (E.isLeft(damaged)) return E.left(vaultProblem(damaged.left))
      // A backup may have been deleted during the check.
      const needed = neededBackups(log.durable().plane)
      return E.right({ checked: backups.length, damaged: damaged.right.filter((backupId) => needed.has(backupId)) })
    },
    problems: () => {
      const trouble = log.trouble()
      return [
        ...(trouble === undefined ? [] : [logProblem(trouble, CONTROLLER_LOG.name, CONTROLLER_LOG.title)]),
        ...logGapProblems(log.durable().plane, seen.descriptions()),
        ...fallbackProblems(log.durable().plane),
        ...lostBackupProblems(log.durable().plane, vault.damaged),
      ]
    },
    sighting: (hsmId) => {
      const { description, silentMillis } = sight(hsmId)
      return { description, isSilent: silentMillis >= settings.silenceMillis && seen.isMissed(hsmId) }
    },
    membership: (clusterId) => {
      const cluster = log.durable().plane.clusters[clusterId]
      return cluster === undefined ? undefined : signedMembership(engine, signingKey, cluster)
    },
    look: watch.look,
    onChange,
    onStopped: log.onStopped,
    close: async () => {
      for (const end of ends) end()
      runner.stop()
      watch.stop()
      hsmNodes.close()
      await Promise.all([log.close(), vault.close()])
    },
  }
  return controller
}

/**
 * Opens the controller on its log, resumes interrupted work, and serves `subjects.memberships` and `subjects.reach`. A second controller on
 * the same log gets `StoreLocked`. The head file detects a log that was replaced by an older copy.
 */
export const openController = async (
  env: ControllerEnv,
  identity: ControllerIdentity,
): Promise<E.Either<ControllerOpenFailure, Controller>> => {
  const log = await openControllerLog(env, identity)
  if (E.isLeft(log)) return log
  const { plane } = log.right.durable()
  const [needed, known] = [neededBackups(plane), new Set(allBackups(plane).map(({ backupId }) => backupId))]
  // An unknown backup is kept, because the log may be an older copy.
  const kept = { has: (backupId: BackupId) => needed.has(backupId) || !known.has(backupId) }
  const vault = await openVault(env.vault, env.engine, kept, readyBackups(plane))
  if (E.isRight(vault)) return E.right(runController(env, identity, log.right, vault.right))
  await log.right.close()
  return E.left({ _tag: 'VaultUnavailable', cause: vault.left })
}
