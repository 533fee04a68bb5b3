import * as E from 'fp-ts/lib/Either.js'
import type { Clock } from '@hsmlab/ports'
import type { HsmNodeHandle, ServiceHandle } from '../services.ts'
import type { Chaos } from './fault-control.ts'

type Targets = Readonly<{ hsmNodes: ReadonlyArray<HsmNodeHandle>; services: ReadonlyArray<ServiceHandle> }>
type CurrentFaults = Pick<Chaos, 'state' | 'killed'>

const RETRY_MILLIS = 2000

const restorePower = async (hsmNode: HsmNodeHandle, { killed }: CurrentFaults): Promise<boolean> => {
  const described = await hsmNode.describe()
  if (E.isLeft(described)) return false
  const { hsms } = described.right
  if (killed().zones.has(hsmNode.availabilityZone)) return true
  // A zone without power lists no HSM. `restart` leaves a running zone as it is.
  if (hsms.length === 0) return E.isRight(await hsmNode.restart())
  const stopped = hsms.filter(({ hsmId, condition }) => condition === 'stopped' && !killed().hsms.has(hsmId))
  return (await Promise.all(stopped.map(({ hsmId }) => hsmNode.restartHsm({ hsmId })))).every(E.isRight)
}

/**
 * Containers and other hosts outlive their operator, and keep the faults that it has injected. The next operator does not know these faults,
 * so no heal could end them. This function ends them in each service, as soon as it answers. It returns a function that stops the attempts.
 */
export const endEarlierFaults = (clock: Clock, { hsmNodes, services }: Targets, chaos: CurrentFaults): (() => void) => {
  let isClosed = false
  const timers = new Map<unknown, () => void>()
  const clear = async (target: HsmNodeHandle | ServiceHandle): Promise<void> => {
    const told = (await target.setFaults?.(chaos.state())) ?? E.right(undefined)
    if (isClosed) return
    // The operator has started the process of a node that it can resume.
    const isForeign = 'availabilityZone' in target && target.resume === undefined
    const isDone = E.isRight(told) && (!isForeign || (await restorePower(target, chaos)))
    if (!isDone && !isClosed)
      timers.set(
        target,
        clock.after(RETRY_MILLIS, () => void clear(target)),
      )
  }
  for (const target of [...hsmNodes, ...services]) void clear(target)
  return () => {
    isClosed = true
    for (const cancel of timers.values()) cancel()
  }
}
