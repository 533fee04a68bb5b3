import * as E from 'fp-ts/lib/Either.js'
import { groupedCountText } from '@hsmlab/base'
import { handleText, type HsmId } from '@hsmlab/domain'
import type {
  ActiveFault,
  ClusterAtStart,
  HsmNodeHandle,
  NamedProgram,
  ProxyProgram,
  Restart,
} from '@hsmlab/operator-api'
import type { HsmDescription } from '@hsmlab/protocol'
import { MAKE_ROOM_ADVICE } from './diagnosis/fix.ts'

/** `running` has the HSMs that answered the operator. */
type KnownHsms = Readonly<{
  running: ReadonlyMap<HsmId, HsmDescription>
  nodes: ReadonlyMap<HsmId, HsmNodeHandle>
  /** The HSMs that have stopped because their disk is full. */
  full?: ReadonlyArray<HsmDescription>
}>

/** The programs' keys on each HSM that has listed them. */
type Holdings = ReadonlyMap<HsmId, ReadonlyArray<number>>

const unknown = (cause: string): Restart => ({ verdict: 'unknown', cause })

const holdingsOf = async ({ running, nodes }: KnownHsms, starts: ReadonlyArray<ClusterAtStart>): Promise<Holdings> => {
  const among = [...new Set(starts.flatMap(({ keys }) => keys.map(({ handle }) => handle)))]
  const lists = [...running.keys()].map(async (hsmId) => {
    const hsmNode = nodes.get(hsmId)
    const listed = among.length === 0 ? E.right({ handles: [] }) : await hsmNode?.keyHandles({ hsmId, among })
    return listed === undefined || E.isLeft(listed) ? [] : [[hsmId, listed.right.handles] as const]
  })
  return new Map((await Promise.all(lists)).flat())
}

const keyText = ({ handle, label }: ClusterAtStart['keys'][number]): string =>
  `Its key ${label === '' ? handleText(handle) : JSON.stringify(label)}`

/** The reason why an admitted process could not log in or use its keys. */
const obstacleIn = (
  start: ClusterAtStart,
  holdings: Holdings,
  { running, full = [] }: KnownHsms,
): Restart | undefined => {
  const { clusterId, reachable, isConnecting, holdersNeeded, createsKeys, keys, availabilityFix } = start
  const answering = reachable.filter((hsmId) => holdings.has(hsmId))
  // An HSM that could not open its log does not know its cluster.
  const roomFix = full.some((hsm) => (hsm.clusterId ?? clusterId) === clusterId) ? MAKE_ROOM_ADVICE : undefined
  const no = (cause: string, fix: string, more: Pick<Restart, 'component'> = { component: 'hsm' }): Restart =>
    isConnecting || answering.length < reachable.length
      ? unknown(`An HSM of ${clusterId} has not answered yet.`)
      : { verdict: 'no', cause, fix, ...more }
  if (answering.length === 0)
    return no('No HSM of the cluster can be reached, so a login would fail.', roomFix ?? 'Add or restore an HSM.')
  if (answering.every((hsmId) => running.get(hsmId)?.activated === false))
    return no(`${clusterId} is not active yet.`, 'Set its first password with: cloudhsm-cli cluster activate', {})

  const needs = (count: number): string =>
    `${groupedCountText(count, 'reachable HSM')}, and a new process needs ${holdersNeeded}.`
  const counted = keys.map((key) => ({
    key,
    count: answering.filter((hsmId) => holdings.get(hsmId)?.includes(key.handle)).length,
  }))
  const short = counted.find(({ count }) => count > 0 && count < holdersNeeded)
  if (short !== undefined) return no(`${keyText(short.key)} is on ${needs(short.count)}`, roomFix ?? availabilityFix)
  if (createsKeys && answering.length < holdersNeeded)
    return no(`It creates token keys. The cluster has ${needs(answering.length)}`, roomFix ?? availabilityFix)
  // A deleted key may have a successor with the same label.
  const missing = counted.find(({ key }) =>
    counted.every((other) => other.key.label !== key.label || other.count === 0),
  )
  return missing && unknown(`${keyText(missing.key)} is on no reachable HSM. It may have been deleted or replaced.`)
}

/** The client proxy reports the faults of single calls, because it knows their counts. */
const obstacleOf = ({ fault, text }: ActiveFault): Restart | undefined => {
  if (fault.fault !== 'mass-start') return undefined
  return (fault.percent ?? 100) === 100
    ? { verdict: 'no', cause: 'The fault mass-start fails every start.', fix: 'End it with: hsmlab chaos heal' }
    : unknown(`A fault may hit its start: ${text}`)
}

const worstOf = (all: ReadonlyArray<Restart | undefined>): Restart =>
  all.find((each) => each?.verdict === 'no') ?? all.find((each) => each?.verdict === 'unknown') ?? { verdict: 'yes' }

/** Joins the programs of all client proxies, and decides whether each would start again. */
export const namedPrograms = async (
  programs: ReadonlyArray<ProxyProgram>,
  faults: ReadonlyArray<ActiveFault>,
  hsms: KnownHsms,
): Promise<ReadonlyArray<NamedProgram>> => {
  const holdings = await holdingsOf(
    hsms,
    programs.flatMap(({ clusters }) => clusters),
  )
  const rows = new Map<string, NamedProgram>()
  for (const { name, client, users, connected, calls, failed, obstacles, clusters } of programs) {
    const known = rows.get(`${name} ${client}`)
    const ofKeys = clusters.map((start) => obstacleIn(start, holdings, hsms))
    rows.set(`${name} ${client}`, {
      name,
      client,
      users: [...new Set([...(known?.users ?? []), ...users])],
      connected: connected + (known?.connected ?? 0),
      calls: calls + (known?.calls ?? 0),
      failed: failed + (known?.failed ?? 0),
      restart: worstOf([known?.restart, ...obstacles, ...ofKeys, ...faults.map(obstacleOf)]),
    })
  }
  return [...rows.values()]
}
