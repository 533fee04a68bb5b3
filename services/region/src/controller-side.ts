import * as E from 'fp-ts/lib/Either.js'
import { cloudhsm } from '@hsmlab/aws-cloudhsm'
import { ec2, ram } from '@hsmlab/aws-ec2'
import {
  type Ask,
  type AwsError,
  awsError,
  type Call,
  causedBy,
  errorOfException,
  isRefusal,
  type Outcome,
  type Service,
  withCauses,
} from '@hsmlab/aws-front'
import { stoppable } from '@hsmlab/aws-kit'
import { type Controller, controllerMetrics } from '@hsmlab/controller'
import type { Cause } from '@hsmlab/event-sourcing'
import type {
  AwsCall,
  AwsMethods,
  ControlPlaneView,
  LocalClient,
  LocalHandlers,
  LogProblem,
} from '@hsmlab/operator-api'
import type { HasLogger, HasRandom, Metric, MetricSource } from '@hsmlab/ports'
import { delayingJoins } from './cluster-rules.ts'
import { controlPlaneView } from './control-plane-view.ts'

type ControllerServicesEnv = HasRandom & Readonly<{ controller: Controller }>

/** Services that change the controller's log. They run in its process. */
const controllerServices = ({ controller, random }: ControllerServicesEnv): ReadonlyArray<Service> =>
  [(env: ControllerServicesEnv) => delayingJoins(cloudhsm(env.controller), env.controller), ec2, ram].map((make) =>
    withCauses((cause) => make({ random, controller: cause === undefined ? controller : controller.causedBy(cause) })),
  )

/** The services of the endpoint that the controller provides, in this process or in another. */
export type ControllerSide = Readonly<{
  services: ReadonlyArray<Service>
  /** A Left means that the controller is unreachable. */
  view: () => Promise<E.Either<AwsError, ControlPlaneView>>
  metrics: MetricSource
  /** The causes in the controller's log whose calls may not be recorded yet, or `undefined` if the controller is unreachable. */
  causes: () => Promise<ReadonlyArray<Cause> | undefined>
}>

/** For a controller in the same process. */
export const controllerSide = (env: ControllerServicesEnv): ControllerSide => ({
  services: controllerServices(env),
  view: async () => {
    await env.controller.refreshJoining()
    return E.right(controlPlaneView(env.controller))
  },
  metrics: () => controllerMetrics(env.controller),
  causes: async () => env.controller.causes(),
})

type Row = Service['rows'][string]

/** Handles the Region's calls in the controller's process. The front has already checked the caller's permissions. */
export const controllerSideHandlers = (
  { logger }: HasLogger,
  { services, view, metrics, causes }: ControllerSide,
): LocalHandlers<AwsMethods> => {
  const failed = (cause: unknown, { service, operation, requestId }: AwsCall): AwsError =>
    errorOfException(logger, cause, { service, operation, requestId })
  const rowOf = ({ service, operation }: AwsCall): Row | undefined =>
    services.find(({ model }) => model.serviceId === service)?.rows[operation]
  const callOf = ({ caller, requestId, userAgent, cause }: AwsCall): Call => ({
    caller: { ...caller, refusalOf: () => undefined },
    requestId,
    userAgent,
    cause: cause && (() => cause),
  })
  const unknown = ({ service, operation }: AwsCall) =>
    E.left({ code: 'UnknownOperation', message: `The controller does not have ${operation} of ${service}.` })
  return {
    awsAsks: async (call) => {
      const row = rowOf(call)
      try {
        const asks = await row?.asks?.(call.input, callOf(call))
        if (asks === undefined) return unknown(call)
        return E.right(isRefusal(asks) ? { asks: [], refusal: asks } : { asks })
      } catch (cause) {
        return E.right({ asks: [], refusal: failed(cause, call) })
      }
    },
    awsRun: async (call) => {
      const row = rowOf(call)
      try {
        return row === undefined ? unknown(call) : E.right({ outcome: await row.run(call.input, callOf(call)) })
      } catch (cause) {
        return E.right({ outcome: E.left(failed(cause, call)) })
      }
    },
    causes: async () => E.right({ causes: (await causes()) ?? [] }),
    controlPlane: async () => {
      const seen = await view()
      return E.isLeft(seen) ? E.left({ code: seen.left.code, message: seen.left.message }) : seen
    },
    metrics: async () => E.right({ metrics: await metrics() }),
  }
}

const away = (message: string): AwsError =>
  causedBy('controller', awsError('ServiceUnavailableException', message, 503))
const AWAY = away(
  'The controller does not answer, or NATS is away. If the call changes something, look whether it did before you repeat it.',
)
const KILLED = away('The controller is down. See: hsmlab status')

/** A placeholder for building the operation tables. The handlers that need a controller are never called with it. */
const ELSEWHERE = {} as Controller

/** For a controller that could not start because its log is damaged. */
export const stoppedControllerSide = (env: HasRandom, problem: LogProblem): ControllerSide => ({
  services: controllerServices({ ...env, controller: ELSEWHERE }).map((each) =>
    stoppable(each, () => problem.message, 'controller'),
  ),
  view: async () => E.right({ clusters: [], vpcs: [], problems: [problem] }),
  metrics: () => [],
  causes: async () => [],
})

/** For a controller in another process. */
export const remoteControllerSide = (env: HasRandom, client: LocalClient<AwsMethods>): ControllerSide => {
  const remote =
    ({ model }: Service) =>
    ([operation, row]: readonly [string, Row]): readonly [string, Row] => {
      const about = (input: AwsCall['input'], { caller, requestId, userAgent, cause }: Call): AwsCall => {
        const { accountRegion, identity, isTemporary } = caller
        return {
          service: model.serviceId,
          operation,
          requestId,
          userAgent,
          caller: { accountRegion, identity, isTemporary },
          input,
          cause: cause?.(),
        }
      }
      return [
        operation,
        {
          ...row,
          ...(row.asks && {
            asks: async (input, call) => {
              const answer = await client.call('awsAsks', about(input, call))
              if (E.isLeft(answer)) return AWAY
              return (answer.right.refusal as AwsError | undefined) ?? (answer.right.asks as ReadonlyArray<Ask>)
            },
          }),
          run: async (input, call) => {
            const answer = await client.call('awsRun', about(input, call))
            return E.isLeft(answer)
              ? E.left(AWAY)
              : (answer.right.outcome as Outcome<Readonly<Record<string, unknown>>>)
          },
        },
      ]
    }
  return {
    services: controllerServices({ ...env, controller: ELSEWHERE }).map((service) => ({
      ...service,
      rows: Object.fromEntries(Object.entries(service.rows).map(remote(service))),
    })),
    causes: async () => {
      const answer = await client.call('causes', {})
      return E.isLeft(answer) ? undefined : answer.right.causes
    },
    view: async () => {
      const answer = await client.call('controlPlane', {})
      return E.isLeft(answer) ? E.left(AWAY) : answer
    },
    metrics: async () => {
      const answer = await client.call('metrics', {})
      // An unreachable controller contributes no samples, which readers see as missing data and not as zero.
      return E.isLeft(answer) ? [] : (answer.right.metrics as ReadonlyArray<Metric>)
    },
  }
}

/** For a controller in the same process that can be killed and started. `current` returns `undefined` while it is killed. */
export const switchedControllerSide = (
  first: ControllerSide,
  current: () => ControllerSide | undefined,
): ControllerSide => {
  const switched =
    (at: number) =>
    ([operation, row]: readonly [string, Row]): readonly [string, Row] => {
      const now = (): Row | undefined => current()?.services[at]?.rows[operation]
      return [
        operation,
        {
          ...row,
          ...(row.asks && { asks: async (input, call) => now()?.asks?.(input, call) ?? KILLED }),
          run: async (input, call) => now()?.run(input, call) ?? E.left(KILLED),
        },
      ]
    }
  return {
    services: first.services.map((service, at) => ({
      ...service,
      rows: Object.fromEntries(Object.entries(service.rows).map(switched(at))),
    })),
    causes: async () => current()?.causes(),
    view: async () => current()?.view() ?? E.left(KILLED),
    metrics: () => current()?.metrics() ?? [],
  }
}
