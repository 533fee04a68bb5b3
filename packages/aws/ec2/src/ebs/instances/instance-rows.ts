import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import type * as aws from '../../model.ts'
import { type Collection, selectPage, pageResponse } from '../../network/described.ts'
import { askAbout } from '../asks.ts'
import { type Ebs, type Network, type Rows, settled } from '../ebs.ts'
import { ownedBy } from '../state/find.ts'
import type { Instance } from '../state/state.ts'
import { endInstance, stopInstance } from './end-instance.ts'
import { findInstance } from './find-instance.ts'
import { runInstancesPermissions } from './run-asks.ts'
import { runInstances } from './run-instances.ts'
import { startInstance } from './start-instance.ts'
import { instanceFilters } from './filters.ts'
import { instanceView, stateView } from './views.ts'

const USER = 'Client.UserInitiatedShutdown'
const BY_USER = { code: USER, message: `${USER}: User initiated shutdown` }

export const instanceRows = (
  ebs: Ebs,
  network: Network,
): Rows<
  | 'RunInstances'
  | 'DescribeInstances'
  | 'DescribeInstanceStatus'
  | 'StartInstances'
  | 'StopInstances'
  | 'TerminateInstances'
> => {
  const filters = instanceFilters(ebs)
  const own = ({ caller }: Call, isListed?: (instance: Instance) => boolean): Collection<Instance> =>
    ownedBy(ebs.log.state(), 'instances', caller.accountRegion, isListed)
  const kindOf = (ids: ReadonlyArray<string> | undefined) => ({
    ids,
    missing: 'InvalidInstanceID.NotFound',
    filters,
    idOf: ({ instanceId }: Instance) => instanceId,
  })
  const reservationOf = (instances: ReadonlyArray<Instance>): aws.Reservation => ({
    ReservationId: instances[0]?.reservationId,
    OwnerId: instances[0]?.account,
    Groups: [],
    Instances: instances.map((instance) => instanceView(ebs.log.state(), instance)),
  })

  /** Checks all instances first, so that an unknown id or an invalid state fails the request before anything changes. */
  const changing = async (
    ids: ReadonlyArray<string>,
    call: Call,
    check: (instance: Instance) => Outcome<void>,
    isThere: (instance: Instance) => boolean,
    run: (instanceId: string) => Promise<Outcome<void>>,
    transition: 'pending' | 'stopping' | 'shutting-down',
  ): Promise<Outcome<ReadonlyArray<aws.InstanceStateChange>>> => {
    const found = ids.map((id) => {
      const instance = findInstance(ebs.log.state(), call.caller.accountRegion, id)
      const checked = E.isLeft(instance) ? instance : check(instance.right)
      return E.isLeft(checked) ? checked : instance
    })
    const changes: aws.InstanceStateChange[] = []
    const refused = found.find(E.isLeft)
    if (refused !== undefined) return refused
    for (const instance of found.flatMap((one) => (E.isRight(one) ? [one.right] : []))) {
      const { instanceId, state } = instance
      const before = { InstanceId: instanceId, PreviousState: stateView(state) }
      if (isThere(instance)) {
        changes.push({ ...before, CurrentState: stateView(state) })
        continue
      }
      const done = await run(instanceId)
      if (E.isLeft(done)) return done
      changes.push({ ...before, CurrentState: stateView(transition) })
    }
    return E.right(changes)
  }
  const notEnded = ({ instanceId, state }: Instance): Outcome<void> =>
    state === 'terminated'
      ? refuse(
          'IncorrectInstanceState',
          `The instance '${instanceId}' is not in a state from which it can be started or stopped: terminated.`,
        )
      : E.right(undefined)
  const asksAbout =
    (action: string) =>
    ({ InstanceIds: ids }: Readonly<{ InstanceIds: ReadonlyArray<string> }>, call: Call) =>
      ids.map((id) => askAbout(ebs, call, action, id))

  return {
    RunInstances: {
      hides: ['UserData'],
      asks: (input, call) => runInstancesPermissions(ebs, network, input, call),
      run: async (input, call) => {
        const result = await runInstances(ebs, network, input, call)
        if (E.isLeft(result)) return result
        const reservation = reservationOf(result.right)
        const Instances = (reservation.Instances ?? []).map((one) => ({ ...one, State: stateView('pending') }))
        return E.right({ ...reservation, Instances })
      },
    },
    DescribeInstances: {
      run: (input, call) => {
        const found = pageResponse(
          'Items',
          selectPage(input, own(call), kindOf(input.InstanceIds), (instance) => instance),
        )
        if (E.isLeft(found)) return found
        const { Items, NextToken } = found.right
        const reservations = new Map<string, Instance[]>()
        for (const one of Items)
          reservations.set(one.reservationId, [...(reservations.get(one.reservationId) ?? []), one])
        return settled(
          ebs,
          E.right({
            Reservations: [...reservations.values()].map(reservationOf),
            NextToken,
          }),
        )
      },
    },
    DescribeInstanceStatus: {
      run: (input, call) => {
        const isListed = ({ state }: Instance): boolean => state === 'running' || input.IncludeAllInstances === true
        const view = ({ instanceId, zone, state }: Instance): aws.InstanceStatus => {
          const summary = {
            Status: state === 'running' ? ('ok' as const) : ('not-applicable' as const),
            Details: state === 'running' ? [{ Name: 'reachability' as const, Status: 'passed' as const }] : [],
          }
          return {
            InstanceId: instanceId,
            AvailabilityZone: zone,
            InstanceState: stateView(state),
            InstanceStatus: summary,
            SystemStatus: summary,
          }
        }
        const named = own(call).named(input.InstanceIds ?? [])
        const missing = input.InstanceIds?.find((id) => !named.some(({ instanceId }) => instanceId === id))
        if (missing !== undefined) {
          return refuse('InvalidInstanceID.NotFound', `The instance ID '${missing}' does not exist`)
        }
        const ids = named.filter(isListed).map(({ instanceId }) => instanceId)
        const isNone = named.length > 0 && ids.length === 0
        return settled(
          ebs,
          pageResponse('InstanceStatuses', selectPage(input, isNone ? [] : own(call, isListed), kindOf(ids), view)),
        )
      },
    },
    StartInstances: {
      asks: asksAbout('StartInstances'),
      run: async ({ InstanceIds: ids }, call) => {
        const start = (id: string) => startInstance(ebs, id, call)
        const done = await changing(ids, call, notEnded, ({ state }) => state === 'running', start, 'pending')
        return E.isLeft(done) ? done : E.right({ StartingInstances: done.right })
      },
    },
    StopInstances: {
      asks: asksAbout('StopInstances'),
      run: async ({ InstanceIds: ids }, call) => {
        const stop = (id: string) => stopInstance(ebs, id, BY_USER, call)
        const check = (instance: Instance): Outcome<void> =>
          instance.settings['DisableApiStop'] === 'true'
            ? refuse(
                'OperationNotPermitted',
                `The instance '${instance.instanceId}' may not be stopped. Modify its 'disableApiStop' instance attribute and try again.`,
              )
            : notEnded(instance)
        const done = await changing(ids, call, check, ({ state }) => state === 'stopped', stop, 'stopping')
        return E.isLeft(done) ? done : E.right({ StoppingInstances: done.right })
      },
    },
    TerminateInstances: {
      asks: asksAbout('TerminateInstances'),
      run: async ({ InstanceIds: ids }, call) => {
        const end = (id: string) => endInstance(ebs, id, BY_USER, call)
        const check = ({ instanceId, settings }: Instance): Outcome<void> =>
          settings['DisableApiTermination'] === 'true'
            ? refuse(
                'OperationNotPermitted',
                `The instance '${instanceId}' may not be terminated. Modify its 'disableApiTermination' instance attribute and try again.`,
              )
            : E.right(undefined)
        const done = await changing(ids, call, check, ({ state }) => state === 'terminated', end, 'shutting-down')
        return E.isLeft(done) ? done : E.right({ TerminatingInstances: done.right })
      },
    },
  }
}
