import * as E from 'fp-ts/lib/Either.js'
import type { HsmNodeHandle, ServiceApis, ServiceHandle } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'
import type { Chaos } from './fault-control.ts'

type Targets = Pick<ServiceApis, 'hsmNodes' | 'controller'> & Readonly<{ services: ReadonlyArray<ServiceHandle> }>
type CurrentFaults = Pick<Chaos, 'state' | 'killed'>

const RETRY_MILLIS = 2000

const restorePower = async (
  hsmNode: HsmNodeHandle,
  { controller }: Targets,
  { killed }: CurrentFaults,
): Promise<boolean> => {
  if (killed().zones.has(hsmNode.availabilityZone)) return true
  // This call leaves a running zone as it is.
  if (E.isLeft(await hsmNode.restart())) return false
  const [described, listed] = [await hsmNode.describe(), await controller.clusters()]
  if (E.isLeft(described) || E.isLeft(listed)) return false
  // A node does not describe an HSM that is switched off.
  const off = listed.right.clusters
    .flatMap(({ hsms }) => hsms)
    .filter(
      ({ availabilityZone, state }) =>
        availabilityZone === hsmNode.availabilityZone && ['ACTIVE', 'DEGRADED'].includes(state),
    )
    .filter(({ hsmId }) => !killed().hsms.has(hsmId) && !described.right.hsms.some((each) => each.hsmId === hsmId))
  return (await Promise.all(off.map(({ hsmId }) => hsmNode.restartHsm({ hsmId })))).every(E.isRight)
}

/**
 * Containers and other hosts outlive their operator, and keep the faults that it has injected. The next operator does not know these faults,
 * so no heal could end them. This function ends them in each service, as soon as it answers. It returns a function that stops the attempts.
 */
export const endEarlierFaults = (clock: Clock, targets: Targets, chaos: CurrentFaults): (() => void) => {
  let isClosed = false
  const timers = new Map<unknown, () => void>()
  const clear = async (target: HsmNodeHandle | ServiceHandle): Promise<void> => {
    const told = (await target.setFaults?.(chaos.state())) ?? E.right(undefined)
    if (isClosed) return
    // The operator has started the process of a node that it can resume.
    const isForeign = 'availabilityZone' in target && target.resume === undefined
    const isDone = E.isRight(told) && (!isForeign || (await restorePower(target, targets, chaos)))
    if (!isDone && !isClosed)
      timers.set(
        target,
        clock.after(RETRY_MILLIS, () => void clear(target)),
      )
  }
  for (const target of [...targets.hsmNodes, ...targets.services]) void clear(target)
  return () => {
    isClosed = true
    for (const cancel of timers.values()) cancel()
  }
}
