/**
 * Finds out whether a program would be admitted if it started now, by a dry run of the code that admits programs.
 *
 * The dry run reads the program's settings again. It takes none of the cluster's connections, opens no session, and counts no leniency. It
 * cannot look for keys, because that needs a login. It reports the keys that the program has used, and the operator finds their HSMs.
 */

import * as E from 'fp-ts/lib/Either.js'
import { AVAILABILITY_HINT, holdersNeeded } from '@hsmlab/client'
import {
  CLI_PREFIX,
  type ClusterAtStart,
  PKCS11_FUNCTIONS,
  type ProxyProgram,
  type Restart,
} from '@hsmlab/operator-api'
import type { Rejection } from '@hsmlab/pkcs11'
import {
  type ClientTool,
  type HasCertificateVerifier,
  type HasClock,
  inTime,
  LENIENT,
  type Strictness,
} from '@hsmlab/ports'
import { programAdmission } from './admit-program.ts'
import type { ClusterClients } from './cluster-clients.ts'
import type { ClusterSelector, SelectedCluster } from './cluster-selector.ts'
import { ownFix } from './own-fix.ts'
import type { ProgramRow, ProgramStart } from './program-list.ts'
import { damagedSettings } from './why-no-cluster.ts'

/** The arguments of the faults that can still strike one of these calls. */
export type PendingFaults = (names: ReadonlyArray<string>) => ReadonlyArray<string>

type Env = HasCertificateVerifier & HasClock
type Needs = Readonly<{
  env: Env
  selector: ClusterSelector
  clients: ClusterClients
  strictness: Strictness
  pendingFaults: PendingFaults
}>
type Outcome = Pick<ProxyProgram, 'obstacles' | 'clusters'>

const CHECK_MILLIS = 1000
/** The wait for HSMs that must verify a certificate, or have no channel yet. */
const GREETING_MILLIS = 500
/** A viewer that follows the status gets outcomes of this age. */
const REFRESH_MILLIS = 1000
/** The most variants of one program's settings that are checked. */
const STARTS_MAX = 16

/** The calls with which a program connects, logs in and finds its keys. */
const CLI_START = ['connect', 'login', 'findKeys'].map((name) => CLI_PREFIX + name)
const PKCS11_START = PKCS11_FUNCTIONS.filter((name) => /^C_(?:Initialize|Get|OpenSession|Login|FindObjects)/.test(name))

const unknown = (cause: string): Restart => ({ verdict: 'unknown', cause })
const blocked = (obstacle: Restart): Outcome => ({ obstacles: [obstacle], clusters: [] })
const refused = (
  { message, cure, component }: Pick<Rejection, 'message' | 'cure' | 'component'>,
  tool: ClientTool,
): Restart => ({
  verdict: 'no',
  cause: message,
  ...(component && { component }),
  ...(cure !== undefined && { fix: ownFix(cure, tool) }),
})

const LATE = unknown('The cluster did not answer in time.')

const admitted = async (
  { env, clients, strictness }: Needs,
  row: ProgramRow,
  cluster: SelectedCluster,
): Promise<E.Either<Restart, ClusterAtStart>> => {
  const { client, certificates, library } = cluster
  const admit = programAdmission(env, {
    addProgram: () => () => undefined,
    // A process frees its own connection before it starts again.
    programsBeside: (own) => clients.programsBeside(own) - Math.min(row.processes.size, 1),
  })
  const isNew = (): boolean => client.connections().every(({ silence }) => silence === Infinity)
  const waits = certificates !== undefined || isNew() || client.connections().some(({ isRefused }) => isRefused)
  const result = await admit(cluster, {
    strictness: {
      ...LENIENT,
      refuses: strictness.enforces,
      enforces: strictness.enforces,
      isChecked: strictness.isChecked,
    },
    isResumed: false,
    waitsForHsms: false,
    waitMillis: waits ? GREETING_MILLIS : 0,
  })
  const hsms = client.connections()
  const reachable = hsms.flatMap(({ hsmId, isReachable }) => (isReachable ? [hsmId] : []))
  const isConnecting = hsms.some((hsm) => hsm.isConnecting) || (hsms.length > 0 && isNew())
  if (E.isLeft(result)) {
    const { reasonCode } = result.left
    const isLate =
      reasonCode === 'no-hsm-reachable'
        ? isConnecting || reachable.length > 0
        : reasonCode === 'stale-address' && isConnecting
    return E.left(isLate ? LATE : refused(result.left, row.client))
  }
  const clusterId = client.clusterId() ?? ''
  const { keys = [], createsKeys = false } = row.needs.get(clusterId) ?? {}
  return E.right({
    clusterId,
    reachable,
    isConnecting,
    holdersNeeded: holdersNeeded(library),
    createsKeys,
    keys: [...keys].map(([handle, label]) => ({ handle, label })),
    availabilityFix: ownFix(AVAILABILITY_HINT, row.client, row.lastStart?.isInCode),
  })
}

const dryRun = async (needs: Needs, row: ProgramRow, { current, remote, wanted }: ProgramStart): Promise<Outcome> => {
  const own = await current(row.client)
  const selected = await needs.selector.select(row.client === 'cli' ? 'cli' : 'pkcs11', {
    own,
    remote,
    wanted,
    isDryRun: true,
  })
  if (E.isLeft(selected)) return blocked(refused(damagedSettings(selected.left, own !== undefined), row.client))
  const all = selected.right.filter(({ client }) => wanted === undefined || client.clusterId() === wanted)
  if (all.length === 0) return blocked({ verdict: 'no', cause: 'The program finds no initialized cluster.' })
  // One usable cluster is enough for a start, but a program needs each cluster whose keys it uses.
  const used = all.filter(({ client }) => row.needs.has(client.clusterId() ?? ''))
  const results = await Promise.all((used.length > 0 ? used : all).map((cluster) => admitted(needs, row, cluster)))
  const clusters = results.filter(E.isRight).map(({ right }) => right)
  const obstacles = used.length === 0 && clusters.length > 0 ? [] : results.filter(E.isLeft).map(({ left }) => left)
  if (used.length === 0 && [...row.needs.values()].some(({ keys }) => keys.size > 0))
    obstacles.push(unknown('The program has used the keys of another cluster.'))
  return { obstacles, clusters }
}

const checkRow = async (needs: Needs, row: ProgramRow): Promise<Outcome> => {
  const all = [row.lastStart, ...[...row.processes].map(({ start }) => start)].filter((start) => start !== undefined)
  const starts = [...new Map(all.map((start) => [start.id, start])).values()]
  if (starts.length === 0) return blocked(unknown('The program has not connected to a cluster yet.'))
  const runs = Promise.all(starts.slice(0, STARTS_MAX).map((start) => dryRun(needs, row, start)))
  const outcomes = (await inTime(needs.env.clock, CHECK_MILLIS, runs)) ?? [blocked(LATE)]
  if (starts.length > STARTS_MAX) outcomes.push(blocked(unknown('Its processes have too many different settings.')))
  if (row.isLoginRefused) outcomes.push(blocked(unknown('Its last login was refused, and passwords are not checked.')))
  return {
    obstacles: outcomes.flatMap(({ obstacles }) => obstacles),
    clusters: outcomes.flatMap(({ clusters }) => clusters),
  }
}

/** With `isFollowing`, the result has the row's previous outcome, so that a slow check does not delay the status. */
export const restartCheck = (needs: Needs): ((row: ProgramRow, isFollowing: boolean) => Promise<ProxyProgram>) => {
  const latest = new WeakMap<ProgramRow, { outcome: Outcome; refreshAt: number }>()
  const now = needs.env.clock.monotonicMillis
  const refresh = async (row: ProgramRow): Promise<Outcome> => {
    const outcome = await checkRow(needs, row)
    latest.set(row, { outcome, refreshAt: now() + REFRESH_MILLIS })
    return outcome
  }
  const recent = (row: ProgramRow): Outcome | undefined => {
    const known = latest.get(row)
    if (known === undefined || now() > known.refreshAt + REFRESH_MILLIS) return undefined
    if (now() >= known.refreshAt) {
      known.refreshAt = now() + CHECK_MILLIS
      void refresh(row)
    }
    return known.outcome
  }
  return async (row, isFollowing) => {
    const outcome = (isFollowing ? recent(row) : undefined) ?? (await refresh(row))
    const { name, client, users, processes, calls, failed } = row
    const faults = needs.pendingFaults(client === 'cli' ? CLI_START : PKCS11_START)
    const obstacles = [...outcome.obstacles, ...faults.map((text) => unknown(`A fault may hit its start: ${text}`))]
    return { name, client, users: [...users], connected: processes.size, calls, failed, ...outcome, obstacles }
  }
}
