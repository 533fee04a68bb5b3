import * as E from 'fp-ts/lib/Either.js'
import {
  type CallResult,
  type Fault,
  faultKind,
  type HsmNodeHandle,
  type LogProblem,
  placesNamedBy,
} from '@hsmlab/operator-api'
import type { HsmDescription } from '@hsmlab/protocol'
import type { InjectionDeps } from './injection.ts'
import { HSM_STOPPED, type Recovery } from './recoveries.ts'

type Deps = Pick<InjectionDeps, 'places' | 'controller' | 'region' | 'proxies'>
type ProblemReader = () => CallResult<Readonly<{ problems: ReadonlyArray<LogProblem> }>>

/** A node retries a stopped HSM with a pause of many seconds, so the heal opens it at once. */
const hsmsRecovery = (hsmNode: HsmNodeHandle, target: string): Recovery => {
  const zone = hsmNode.availabilityZone
  const stopped = async (): CallResult<ReadonlyArray<HsmDescription>> => {
    const described = await hsmNode.describe()
    if (E.isLeft(described)) return described
    return E.right(
      described.right.hsms.filter(
        ({ hsmId, condition }) => condition === 'stopped' && [zone, hsmId].some((each) => each === target),
      ),
    )
  }
  return {
    target,
    zone,
    start: async () => {
      const found = await stopped()
      if (E.isLeft(found)) return found
      return (await Promise.all(found.right.map(({ hsmId }) => hsmNode.restartHsm({ hsmId })))).find(E.isLeft) ?? found
    },
    check: async () => {
      const found = await stopped()
      if (E.isLeft(found)) return found
      const [hsm] = found.right
      return hsm === undefined
        ? E.right([])
        : E.left({ code: HSM_STOPPED, message: `${hsm.hsmId} is stopped. ${hsm.reason ?? ''}` })
    },
  }
}

/** A service reopens its logs by itself. */
const logsRecovery = (target: string, readers: ReadonlyArray<ProblemReader>): Recovery => ({
  target,
  check: async () => {
    for (const result of await Promise.all(readers.map((read) => read()))) {
      if (E.isLeft(result)) return result
      const problem = result.right.problems.find(({ kind }) => kind === 'disk-full' || kind === 'not-writable')
      if (problem !== undefined) return E.left({ code: HSM_STOPPED, message: problem.message })
    }
    return E.right([])
  },
})

/** The recovery from a fault that has stopped an HSM or a log. `undefined` for other faults, and for a deleted HSM. */
export const storageRecovery = async (
  { places, controller, region, proxies }: Deps,
  fault: Fault,
): Promise<Recovery | undefined> => {
  const [target] = placesNamedBy(fault)
  if (target === undefined || faultKind(fault.fault).hsmEffect !== 'stops') return undefined
  if (target === 'controller') return logsRecovery(target, [() => controller.clusters()])
  if (target === 'region') return logsRecovery(target, [() => region.logStatus()])
  if (target === 'proxy')
    return logsRecovery(
      target,
      proxies.map((proxy) => () => proxy.logProblems()),
    )
  const zone = (await places.hsms()).find(({ hsmId }) => hsmId === target)?.availabilityZone ?? target
  const hsmNode = places.hsmNodes.find(({ availabilityZone }) => availabilityZone === zone)
  return hsmNode && hsmsRecovery(hsmNode, target)
}
