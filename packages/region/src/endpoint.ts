import { logs, type LogsEnv } from '@hsmlab/aws-cloudwatch'
import {
  type Access,
  awsFront,
  type FrontEnv,
  guardBrowsers,
  openAccessFor,
  type Service,
  type Sessions,
} from '@hsmlab/aws-front'
import { sts } from '@hsmlab/aws-identity'
import { type AuditReader, metricsRoute } from '@hsmlab/operator'
import type { HasClock, HasLogger, HasRandom, HttpHandler, HttpIncoming, MayTrace, MetricSource } from '@hsmlab/ports'
import { clusterGroups } from './cluster-groups.ts'
import type { ControllerSide } from './controller-side.ts'
import type { HealthOptions, LogHealth } from './health/health.ts'
import { ownPages } from './health/pages.ts'
import { merged } from './merged.ts'

export type EndpointEnv = HasClock &
  HasRandom &
  HasLogger &
  MayTrace &
  Readonly<{
    controller: ControllerSide
    /** The APIs of the controller and of the services with a log. */
    services: ReadonlyArray<Service>
    /** What is wrong with the logs of those services. */
    logHealth?: () => LogHealth
    /** Reads the HSMs' audit records. */
    audit: AuditReader
    madeGroups?: LogsEnv['madeGroups']
    /** Who may do what; left out, any credentials may do everything. It has to know the credentials of `sessions`. */
    access?: Access | undefined
    /** The faults of `hsmlab chaos aws`, and the recording of calls. */
    watch?: FrontEnv['watch']
    /** Keeps a record of each call. */
    record?: FrontEnv['record']
    begin?: FrontEnv['begin']
    /** Issues and knows temporary credentials. */
    sessions: Sessions
    /** When the endpoint says that it is ready; left out, when a cluster can be used. */
    health?: HealthOptions | undefined
    /** Origins whose web pages may call the endpoint; left out, none. */
    allowedOrigins?: ReadonlyArray<string> | undefined
    /** What `/metrics` shows. */
    metrics?: ReadonlyArray<MetricSource>
    /** Holds the calls of a service that is paused. `/metrics` is not held. */
    gated?: (handler: HttpHandler<HttpIncoming>) => HttpHandler<HttpIncoming>
  }>

/** The AWS endpoint, with its own pages for people and their scripts, which are unsigned GETs. */
export const regionEndpoint = (env: EndpointEnv): HttpHandler<HttpIncoming> => {
  const {
    controller,
    health,
    logger,
    allowedOrigins = [],
    metrics = [],
    gated = (handler) => handler,
    access = openAccessFor(env.sessions),
  } = env
  const reading = logs({ ...env, clusterGroups: clusterGroups(controller, env.audit) })
  const services = merged([...env.services, reading, sts({ ...env, access })])
  const front = awsFront({ ...env, access }, services)
  const page = ownPages({ view: controller.view, access, health, logHealth: env.logHealth }, services)
  const api = gated(async (incoming) => (await page(incoming)) ?? front(incoming))
  return guardBrowsers({ logger, allowedOrigins }, services, metricsRoute(metrics, api))
}
