import * as E from 'fp-ts/lib/Either.js'
import { hsmsOf } from '@hsmlab/domain/cluster'
import type { Hsm } from '@hsmlab/hsm-node'
import { STRICT } from '@hsmlab/ports'
import type { ClusterOptions } from '../cluster/build-cluster.ts'
import {
  auditedLengths,
  auditIsComplete,
  type Cluster,
  durableHeads,
  hasConverged,
  isSettled,
  proxyNamed,
  placementsOf,
  servingHsms,
} from '../cluster/cluster.ts'
import { drive, pass } from '../cluster/drive.ts'
import { proxyOf } from '../cluster/programs.ts'
import { noTrace, traceHash } from '../cluster/trace-hash.ts'
import { type RealRuntime, newWorld, type World } from '../cluster/world.ts'
import type { LogLine } from '@hsmlab/ports/memory'
import { checkFailures, checkHistory } from '../check/check-history.ts'
import { readAtTheEnd } from '../check/read-your-writes.ts'
import { addressesOf } from '../check/replaced.ts'
import type { Sample } from '../check/replay.ts'
import type { Violation } from '../check/violation.ts'
import { rngFrom } from '../random/rng.ts'
import { applyFault, healEverything, restartHsm } from './apply-fault.ts'
import { closingSteps } from './closing-steps.ts'
import { runOutage } from './control-plane-outage.ts'
import { openNew, openPrototype } from './opening.ts'
import { perform } from './perform.ts'
import { type Journal, newJournal, type WorkRecord } from './record.ts'
import { type Fault, hasFriend, hasSecondProxy, losesStorage, type Plan, type WorkStep } from './steps.ts'

export type HistoryResult = Readonly<{
  violations: ReadonlyArray<Violation>
  /** Equal for all runs of the same plan. Empty if the run is not traced. */
  traceHash: string
  journal: Journal
  /** Log lines of all processes, oldest first. */
  logLines: ReadonlyArray<LogLine>
  /** The number of virtual clock events. */
  steps: number
  virtualMillis: number
}>

/**
 * After the faults, all calls must complete and all HSMs must serve within this time. A leaving HSM waits up to 30 s for a dead peer that
 * should take over its keys.
 */
const LIVENESS_MILLIS = 45_000
/**
 * After that, one program per proxy must find all keys within this time. It retries, because a login whose reply is lost times out only
 * after 5 s.
 */
const READ_MILLIS = 8000
const READ_AGAIN_MILLIS = 200
/** An anti-entropy round that began during a fault may wait for two lost replies. */
const ROUND_UNDER_WAY_MILLIS = 2_100
/** The next round may be queued behind other messages on a low-bandwidth link. */
const IN_LINE_MILLIS = 2_000
/** After the last change the audit sink must have all records within this time. */
const AUDIT_MILLIS = 5000
const LAST_WRITE_MILLIS = 20
/** Higher than the ids of all planned steps. */
const OUTAGE_STEPS_FROM = 30_000
const SAMPLE_MILLIS = [300, 1500] as const

const startWork = (cluster: Cluster, journal: Journal, now: () => number, step: WorkStep): WorkRecord => {
  const proxy = proxyNamed(cluster, proxyOf(step.program))
  const { type } = step.operation
  const record: WorkRecord = {
    step,
    incarnation: proxy?.incarnation() ?? 0,
    process: proxy?.processOf(step.program),
    invokedAt: now(),
    isConverged: (type === 'probe-share' || type === 'wrap') && hasConverged(cluster),
    returnedAt: undefined,
    outcome: { _tag: 'pending' },
    durableHeads: undefined,
  }
  journal.records.push(record)
  const application = proxy?.application(step.program)
  const run = async (): Promise<void> => {
    const result = application && (await perform({ application, cluster, step, journal, now }))
    record.returnedAt = now()
    if (result === undefined || (E.isLeft(result) && result.left === 'nothing to do')) {
      record.outcome = { _tag: 'skipped' }
    } else if (E.isLeft(result) && result.left !== 'nothing to do') {
      const { _tag: ckr, message, reasonCode } = result.left
      record.outcome = { _tag: 'failed', ckr, message, reasonCode }
    } else {
      record.outcome = { _tag: 'ok' }
      record.durableHeads = durableHeads(cluster)
    }
    cluster.world.trace.addText(`${step.id} ${JSON.stringify(record.outcome)}`)
  }
  void run()
  return record
}

/** Marks the pending calls of dead proxies as abandoned. */
const abandon = (cluster: Cluster, journal: Journal): void => {
  for (const record of journal.records) {
    const isAlive = proxyNamed(cluster, proxyOf(record.step.program))?.client() !== undefined
    if (record.outcome._tag === 'pending' && !isAlive) record.outcome = { _tag: 'abandoned' }
  }
}

/** Samples the states of running HSMs, to compare them with the logs at the end. */
const sampleStates = (cluster: Cluster, seed: number, samples: Sample[]): (() => void) => {
  const { clock } = cluster.world
  const rng = rngFrom(`${seed}/samples`)
  let stopped = false
  const take = async (hsm: Hsm): Promise<void> => {
    const live = await hsm.canonicalState()
    // An HSM that stopped because its log failed has no state to sample.
    if (E.isRight(live)) samples.push({ hsmId: hsm.hsmId, ...live.right })
  }
  const sample = (): void => {
    if (stopped) return
    const placements = placementsOf(cluster)
    const hsm = placements[rng.below(placements.length)]?.hsm()
    if (hsm !== undefined) void take(hsm)
    clock.after(rng.between(SAMPLE_MILLIS[0], SAMPLE_MILLIS[1]), sample)
  }
  sample()
  return () => {
    stopped = true
  }
}

const isQuiet = (cluster: Cluster, journal: Journal): boolean => {
  // After repeated disk failures an HSM stays stopped until its operator starts it.
  for (const placement of placementsOf(cluster)) restartHsm(placement)
  return (
    cluster.operator.isIdle() &&
    journal.records.every(({ outcome }) => outcome._tag !== 'pending') &&
    isSettled(cluster) &&
    cluster.proxies.every((proxy) => proxy.isLoggedIn())
  )
}

/** Describes the state of each HSM as the controller sees it, and as the HSM itself reports it. */
const unsettled = (cluster: Cluster): string => {
  const described = cluster.controller.cluster()
  const placements = new Map(
    placementsOf(cluster).map(({ place, hsm }) => [place.hsmId, hsm()?.describe().condition ?? 'off']),
  )
  const members = described === undefined ? [] : hsmsOf(described)
  return members.map(({ hsmId, state }) => `${hsmId} ${state}, ${placements.get(hsmId) ?? 'nowhere'}`).join('; ')
}

const livenessViolation = (cluster: Cluster, journal: Journal): Violation => ({
  promise: 'liveness',
  what:
    `${LIVENESS_MILLIS} ms after the faults ended ${servingHsms(cluster)} of ${placementsOf(cluster).length} HSMs serve` +
    `${isSettled(cluster) ? '' : `, the controller is not done (${unsettled(cluster)})`}, ` +
    `proxies whose programs are logged in: ${cluster.proxies.filter((proxy) => proxy.isLoggedIn()).length} of ` +
    `${cluster.proxies.length}, calls without an answer: ` +
    (journal.records.flatMap(({ step, outcome }) => (outcome._tag === 'pending' ? [step.id] : [])).join(', ') ||
      'none'),
})

const auditViolation = (cluster: Cluster): Violation => ({
  promise: 'P6',
  what: `the audit sink has not taken in all logs${cluster.audit.failure() === undefined ? '' : `: ${cluster.audit.failure()}`}`,
})

/** Waits for two sync periods (P3), or until all HSMs have had the same keys for one period. */
const letKeysConverge = async (cluster: Cluster, syncPeriodMillis: number): Promise<void> => {
  const { clock } = cluster.world
  let sameSince = Infinity
  await pass(cluster.world, 2 * syncPeriodMillis + ROUND_UNDER_WAY_MILLIS + IN_LINE_MILLIS, () => {
    const digests = new Set(placementsOf(cluster).map(({ hsm }) => hsm()?.describe().digest))
    sameSince = digests.size === 1 ? Math.min(sameSince, clock.monotonicMillis()) : Infinity
    return clock.monotonicMillis() - sameSince >= syncPeriodMillis
  })
}

/** Retries the search, because programs take a moment to log in to HSMs that have just returned. */
const readUntilRight = async (cluster: Cluster, plan: Plan, journal: Journal): Promise<ReadonlyArray<Violation>> => {
  const { world } = cluster
  for (let waited = 0; ; waited += READ_AGAIN_MILLIS) {
    const wrong = await drive(world, readAtTheEnd(cluster, plan, journal))
    if (wrong.length === 0 || waited >= READ_MILLIS) return wrong
    await world.clock.advance(READ_AGAIN_MILLIS)
  }
}

/** Waits until the audit sink has all records. Returns how many records of each HSM's log it must have on its disk. */
const letAuditComplete = async (cluster: Cluster): Promise<ReadonlyMap<string, number>> => {
  const isAudited = await pass(cluster.world, AUDIT_MILLIS, () => auditIsComplete(cluster))
  const audited = auditedLengths(cluster)
  // Gives the sink time to write its last records.
  await cluster.world.clock.advance(LAST_WRITE_MILLIS)
  if (!isAudited) cluster.findings.push(auditViolation(cluster))
  return audited
}

/** A history whose cluster is ready. */
export interface History {
  readonly cluster: Cluster
  /** Milliseconds since the cluster was ready. */
  readonly now: () => number
  /** Starts an operation. Its record gets the outcome when the operation returns. */
  readonly startWork: (step: WorkStep) => WorkRecord
  /** Starts a fault. Returns a function that ends it. */
  readonly startFault: (fault: Fault) => () => void
  /** Ends all faults, waits for the cluster to recover, and checks all promises. `plan` lists the steps that were started. */
  readonly finish: (plan: Plan) => Promise<ReadonlyArray<Violation>>
}

/** Starts the cluster that `plan` needs, but none of its steps. */
export const beginHistory = async (
  ground: RealRuntime,
  world: World,
  plan: Plan,
  chosen: Partial<ClusterOptions>,
  journal: Journal,
): Promise<History> => {
  const { syncPeriodMillis } = plan
  const waivedFor = plan.waived ? (['app-2'] as const) : []
  // A log that will be damaged must be verified from its beginning, so there are no snapshots.
  const options: ClusterOptions = {
    snapshots: !losesStorage(plan),
    ...chosen,
    syncPeriodMillis,
    waivedFor,
    strictness: plan.strict === true ? STRICT : undefined,
    hasSecondProxy: hasSecondProxy(plan),
    hasFriend: hasFriend(plan),
    replaceAfterMillis: plan.replaceAfterMillis,
  }
  const { cluster, steady } = plan.fromNothing
    ? await drive(world, openNew(world, options))
    : await openPrototype(ground, world, options)
  for (const [step, key] of steady) journal.keys.set(step, key)
  for (const machine of cluster.machines) machine.remember()
  const addresses = addressesOf(cluster)
  const readyAt = world.clock.monotonicMillis()
  const now = (): number => world.clock.monotonicMillis() - readyAt
  const samples: Sample[] = []
  const stopSampling = sampleStates(cluster, plan.seed, samples)
  const activeFaults = new Set<() => void>()

  return {
    cluster,
    now,
    startWork: (step) => startWork(cluster, journal, now, step),
    startFault: (fault) => {
      const end = applyFault(cluster, fault)
      abandon(cluster, journal)
      const endOnce = (): void => {
        if (activeFaults.delete(endOnce)) end()
      }
      activeFaults.add(endOnce)
      return endOnce
    },
    finish: async (executed) => {
      healEverything(cluster)
      for (const end of activeFaults) end()
      const quiet = await pass(world, LIVENESS_MILLIS, () => isQuiet(cluster, journal))
      if (!quiet) return [livenessViolation(cluster, journal), ...checkFailures(cluster, journal)]
      await letKeysConverge(cluster, syncPeriodMillis)
      cluster.findings.push(...(await readUntilRight(cluster, executed, journal)))
      const closing = closingSteps(journal, now()).map((step) => startWork(cluster, journal, now, step))
      const isClosed = await pass(world, LIVENESS_MILLIS, () =>
        closing.every(({ outcome }) => outcome._tag !== 'pending'),
      )
      if (!isClosed) return [livenessViolation(cluster, journal)]
      // A closing step that unwraps a key has created one.
      if (closing.some(({ step }) => journal.keys.has(step.id))) await letKeysConverge(cluster, syncPeriodMillis)
      const audited = await letAuditComplete(cluster)
      stopSampling()
      return await drive(world, checkHistory(cluster, executed, journal, { samples, audited, addresses }))
    },
  }
}

/** Starts each step at its time, and checks all promises at the end. */
const runSteps = async (history: History, plan: Plan): Promise<ReadonlyArray<Violation>> => {
  const { clock } = history.cluster.world
  for (const step of plan.steps) {
    clock.after(step.at, () => {
      if (step.kind === 'work') return void history.startWork(step)
      const end = history.startFault(step.fault)
      if ('millis' in step.fault) clock.after(step.fault.millis, end)
    })
  }
  await clock.advance(plan.faultsEndAt)
  const violations = await history.finish(plan)
  if (violations.length > 0 || plan.outage === undefined) return violations
  let id = OUTAGE_STEPS_FROM
  return runOutage(history.cluster, plan.outage, (operation) =>
    history.startWork({ kind: 'work', id: id++, at: history.now(), program: 'app-1', operation }),
  )
}

const thrownViolation = (cause: unknown): Violation => ({
  promise: 'P7',
  what: `something was thrown: ${cause instanceof Error ? (cause.stack ?? cause.message) : String(cause)}`,
})

/** Runs one history and checks all promises. Any exception also counts as a violation. */
export const runHistory = async (
  ground: RealRuntime,
  plan: Plan,
  options: Partial<ClusterOptions> = {},
  isTraced = true,
): Promise<HistoryResult> => {
  const world = newWorld(ground, String(plan.seed), plan.cryptography, isTraced ? traceHash() : noTrace)
  const journal = newJournal()
  const thrown: Violation[] = []
  const endHearing = ground.strays((cause) => void thrown.push(thrownViolation(cause)))
  let found: ReadonlyArray<Violation>
  try {
    found = await runSteps(await beginHistory(ground, world, plan, options, journal), plan)
  } catch (cause) {
    found = [thrownViolation(cause)]
  }
  await endHearing()
  return {
    violations: [...thrown, ...found],
    traceHash: world.trace.digest(),
    journal,
    logLines: world.logger.lines,
    steps: world.steps(),
    virtualMillis: world.clock.monotonicMillis(),
  }
}
