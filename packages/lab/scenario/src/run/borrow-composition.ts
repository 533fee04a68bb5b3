/**
 * An incident replaces HSMs and restarts the program. A temporary instance is discarded afterwards, but a composition has no reset, and
 * belongs to the user. An image with a fixed HSM address would never start on it again. A run therefore borrows the composition:
 *
 * 1. It stores a restore point in the operator's volume, before it changes anything.
 * 2. Before each scenario, it puts HSMs at the addresses of that point, as many as the scenario needs.
 * 3. At the end, it restores HSMs and containers, and removes the point. After kill -9, the next run does that.
 */

import * as E from 'fp-ts/lib/Either.js'
import { composeCommand } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type Composition, otherClientsOf, programContainer } from '../docker/composition.ts'
import { byDocker, stopContainers } from '../docker/containers.ts'
import {
  discardHint,
  removeRestorePoint,
  restoreContainers,
  type RestorePoint,
  writeRestorePoint,
} from '../docker/restore-point.ts'
import type { Scenario } from '../file/scenario.ts'
import { actionsOf } from '../file/uses.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { arrangeHsms, spreadPlaces } from './arrange-hsms.ts'
import { requireNoOtherCallers } from './other-callers.ts'
import { notRun } from './prepare.ts'

/** What a scenario changes in a composition, besides its faults. */
export type Loan = Readonly<{
  /** The service whose container it restarts. */
  service: string | undefined
  /** Whether the HSMs are restored, and how many the scenario needs. */
  hsms: number | 'as found' | undefined
  /** Recorded calls do not name their program, so the calls of another one would take the faults and count as hits. */
  isExclusive: boolean
}>

export type Lender = Readonly<{ composition: Composition; instance: RunningInstance; log: (text: string) => void }>

/** `isSubject`: the command line names the service. `undefined`: the scenario uses the composition as it is. */
export const loanOf = (scenario: Scenario, isSubject: boolean): Loan | undefined => {
  const isIncident = scenario.incident !== undefined
  const restarts = isIncident || actionsOf(scenario).some((action) => action.do === 'restart')
  const service = restarts ? scenario.program?.service : undefined
  const hsms = scenario.setup?.hsms ?? (isIncident ? 'as found' : undefined)
  return (service ?? hsms) === undefined ? undefined : { service, hsms, isExclusive: isIncident && isSubject }
}

/** Stores the restore point, and takes over the containers. After Left, a point may exist too. */
export const borrow = async (
  { composition, instance, log }: Lender,
  { service, hsms, isExclusive }: Loan,
  signal: AbortSignal,
): AsyncResult<RestorePoint> => {
  const { docker, project } = composition
  const hsmlab = composeCommand(project, 'exec operator hsmlab')
  const status = await instance.status()
  if (E.isLeft(status)) return status
  const [[cluster], [fault]] = [status.right.clusters, status.right.faults]
  if (cluster === undefined || cluster.hsms.length === 0)
    return notRun(`The Compose project has no cluster with an HSM. See: ${hsmlab} status`)
  if (isExclusive && fault !== undefined)
    return notRun(`The fault ${fault.text} is active. End it with: ${hsmlab} chaos heal`)
  const stored = await byDocker(async () => {
    const own = service === undefined ? undefined : await programContainer(composition, service)
    const others = own !== undefined && isExclusive ? await otherClientsOf(composition, own) : []
    const all = own === undefined ? [] : [own, ...others]
    const point = {
      clusterId: cluster.clusterId,
      hsms: hsms === undefined ? [] : cluster.hsms.map(({ availabilityZone, eniIp }) => ({ availabilityZone, eniIp })),
      containers: all.map(({ id, isRunning, isPaused, restartPolicy }) => ({ id, isRunning, isPaused, restartPolicy })),
    }
    await writeRestorePoint(composition, point)
    // The run must see each exit, and decides itself when the program starts again.
    if (own !== undefined && own.restartPolicy !== 'no') await docker(['update', '--restart', 'no', own.id])
    if (others.length > 0)
      log(`stopping the cluster's other clients until the end: ${others.map((each) => each.service).join(', ')}`)
    if (isExclusive) await stopContainers(docker, all)
    return { point, own }
  })
  if (E.isLeft(stored)) return stored
  const { point, own } = stored.right
  const alone = isExclusive ? await requireNoOtherCallers(docker, own, instance, signal) : stored
  return E.isLeft(alone) ? alone : E.right(point)
}

/** Puts HSMs at the addresses of a restore point, unless its cluster is gone. */
export const placeHsms = async (
  { instance, composition: { project } }: Lender,
  { clusterId, hsms }: RestorePoint,
  count: Loan['hsms'],
  signal: AbortSignal,
): AsyncResult<void> => {
  // Clients may have moved to another cluster since the point was stored.
  const ofPoint = { aws: instance.aws, status: () => instance.status(clusterId), project }
  const status = await ofPoint.status()
  if (E.isLeft(status)) return status
  if (status.right.controllerAway === true)
    return notRun(`The controller does not answer. See: ${composeCommand(project, 'logs controller')}`)
  const [cluster] = status.right.clusters
  if (hsms.length === 0 || cluster?.clusterId !== clusterId) return E.right(undefined)
  return arrangeHsms(
    ofPoint,
    typeof count === 'number' ? spreadPlaces(hsms, cluster.availabilityZones, count) : hsms,
    signal,
  )
}

/** The HSMs come first, because a container may need their addresses to start. The point is kept if anything fails. */
export const restore = async (lender: Lender, point: RestorePoint): AsyncResult<unknown> => {
  const { composition } = lender
  const placed = await placeHsms(lender, point, 'as found', new AbortController().signal)
  const started = await byDocker(() => restoreContainers(composition, point))
  const failure = [placed, started].find(E.isLeft)
  return failure === undefined
    ? byDocker(() => removeRestorePoint(composition))
    : notRun(
        `The Compose project is not as it was before. ${failure.left.message}\nThe next run tries again. ${discardHint(composition)}`,
      )
}
