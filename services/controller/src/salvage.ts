import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, CommandId, HsmId } from '@hsmlab/domain'
import { type Cluster, hsmsOf, isMember } from '@hsmlab/domain/cluster'
import type { HsmCondition } from '@hsmlab/protocol'
import type { ControlFailure } from '@hsmlab/control-channel'
import type { HsmNodes } from './hsm-nodes.ts'
import type { StepOutcome } from './step-runner.ts'

type Remains = Readonly<{ hsmId: HsmId; zone: AvailabilityZone }>

/** In these conditions an HSM can send its keys. */
const HAS_CONTENT: ReadonlySet<HsmCondition> = new Set(['restored', 'joining', 'serving', 'draining'])

/** `none`: the hsm-node has no such HSM. `off`: the HSM does not run now. `away`: the hsm-node does not answer. */
const conditionOf = async (
  hsmNodes: HsmNodes,
  { hsmId, zone }: Remains,
): Promise<HsmCondition | 'none' | 'off' | 'away'> => {
  const described = await hsmNodes.ask(zone, 'describeHsmNode', {})
  if (E.isLeft(described)) return 'away'
  const known = described.right.hsms.find((each) => each.hsmId === hsmId)
  if (known !== undefined) return known.condition
  const asked = await hsmNodes.ask(zone, 'describeHsm', { hsmId })
  if (E.isRight(asked)) return asked.right.condition
  return asked.left._tag === 'ControlRefused' && asked.left.refusal.code === 'unknownHsm' ? 'none' : 'off'
}

/**
 * Recovers the keys of an HSM that was unresponsive when it was removed, and now responds again. `fence` installs the membership without
 * the HSM, so that it serves no clients. All active HSMs then replicate its keys and tombstones. `done`: nothing is left to recover.
 */
export const salvage = async (
  hsmNodes: HsmNodes,
  remains: Remains,
  cluster: Cluster,
  fence: () => Promise<E.Either<ControlFailure, unknown>>,
): Promise<StepOutcome> => {
  // The cluster was restored from an older backup since then, which drops later keys.
  if ((cluster.gone[remains.hsmId]?.incarnation ?? 0) !== (cluster.incarnation ?? 0)) return 'done'
  const condition = await conditionOf(hsmNodes, remains)
  if (condition === 'away' || condition === 'off' || condition === 'stopped') return 'later'
  if (condition === 'none' || !HAS_CONTENT.has(condition) || cluster.phase !== 'ACTIVE') return 'done'
  const heirs = hsmsOf(cluster).filter(({ hsmId, state }) => state === 'ACTIVE' && isMember(cluster, hsmId))
  if (heirs.length === 0 || E.isLeft(await fence())) return 'later'
  const from = { hsmId: remains.hsmId, availabilityZone: remains.zone }
  const taken = await Promise.all(
    heirs.map(({ hsmId, place }) =>
      hsmNodes.ask(place.availabilityZone, 'takeInHsm', {
        commandId: `take-in-${hsmId}-${from.hsmId}` as CommandId,
        hsmId,
        from,
      }),
    ),
  )
  const isRefused = taken.some((each) => E.isLeft(each) && each.left._tag === 'ControlRefused')
  return taken.some(E.isRight) && !isRefused ? 'done' : 'later'
}
