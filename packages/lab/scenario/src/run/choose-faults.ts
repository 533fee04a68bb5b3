import * as E from 'fp-ts/lib/Either.js'
import { type AsyncResult, type InstanceStatus, printedName, storedName } from '@hsmlab/operator-api'
import { expandRandom, type FaultTargets, hasRandomStep } from '../file/expand-random.ts'
import type { Scenario } from '../file/scenario.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { notRun } from './prepare.ts'

const targetsIn = ({ clusters: [cluster] }: InstanceStatus, stoppable: ReadonlyArray<string>): FaultTargets => {
  const zones = (cluster?.availabilityZones ?? []).map(String).toSorted()
  const numberOf = (zone: string): number => zones.indexOf(zone) + 1
  return {
    zones: zones.length,
    hsmZones: (cluster?.hsms ?? []).map(({ availabilityZone }) => numberOf(availabilityZone)).toSorted((a, b) => a - b),
    stoppable: stoppable
      .map((name) => name.replace(/(?<=^nats-).*/, (zone) => `zone-${numberOf(zone)}`))
      .filter((name) => name !== 'nats-zone-0')
      .toSorted(),
  }
}

/** Expands the random steps of a scenario for this instance. Left: the instance cannot do one of the scenario's faults. */
export const chooseFaults = async (
  scenario: Scenario,
  instance: Pick<RunningInstance, 'stoppable'>,
  status: InstanceStatus,
  seed: number,
): AsyncResult<Scenario> => {
  const stopped = (scenario.timeline ?? []).flatMap((step) =>
    step._tag === 'fault' && /^(?:kill|restart)-service$/.test(String(step.fault['fault'])) ? [step.fault] : [],
  )
  if (stopped.length === 0 && !hasRandomStep(scenario)) return E.right(scenario)
  const stoppable = await instance.stoppable()
  if (E.isLeft(stoppable)) return stoppable
  const targets = targetsIn(status, stoppable.right)
  const possible = [...stoppable.right, ...targets.stoppable]
  // Every instance can stop the HSM node of a zone.
  const refused = stopped.find(
    ({ service }) => !String(service).startsWith('hsm-node-') && !possible.includes(storedName(String(service))),
  )
  if (refused !== undefined) {
    const can =
      targets.stoppable.length === 0 ? 'no single service' : `only ${targets.stoppable.map(printedName).join(', ')}`
    return notRun(
      `${scenario.name} has the fault ${String(refused['fault'])} ${printedName(String(refused['service']))}, and this instance can stop ${can}. ` +
        'Add "requires: nats" to the scenario and run it with --fresh, or use --docker',
    )
  }
  if (!hasRandomStep(scenario)) return E.right(scenario)
  const expanded = expandRandom(scenario, seed, targets)
  return E.isLeft(expanded) ? notRun(expanded.left) : expanded
}
