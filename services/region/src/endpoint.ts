import { logs, type LogsEnv } from '@hsmlab/aws-cloudwatch'
import {
  type Access,
  awsFront,
  type FrontEnv,
  guardBrowsers,
  openAccessFor,
  type Service,
  type Sessions,
  signedServiceIds,
} from '@hsmlab/aws-front'
import { sts } from '@hsmlab/aws-identity'
import { asksForMetrics, type AuditReader, metricsRoute } from '@hsmlab/operator-api'
import {
  type HasClock,
  type HasLogger,
  type HasRandom,
  type HttpHandler,
  type HttpHead,
  type HttpIncoming,
  isForAws,
  type MayTrace,
  type MetricSource,
} from '@hsmlab/ports'
import { clusterGroups } from './cluster-groups.ts'
import type { ControllerSide } from './controller-side.ts'
import { derived } from './derived.ts'
import type { HealthOptions, LogHealth } from './health/health.ts'
import { ownPages, SUBNETS_PATH } from './health/pages.ts'
import { mergeServices } from './merged.ts'
import type { Services } from './open-services.ts'

export type EndpointEnv = HasClock &
  HasRandom &
  HasLogger &
  MayTrace &
  Readonly<{
    controller: ControllerSide
    /** The APIs of the controller and of the loaded services with a log. */
    services: () => ReadonlyArray<Service>
    load?: Services['load']
    /** Reports problems with the logs of those services. */
    logHealth?: () => LogHealth
    /** Reads the HSMs' audit records. */
    audit: AuditReader
    madeGroups?: LogsEnv['madeGroups']
    strictness?: LogsEnv['strictness']
    /** Authenticates and authorizes callers, including the credentials of `sessions`. By default, any credentials may do everything. */
    access?: Access | undefined
    /** The faults of `hsmlab chaos aws`, and the recording of calls. */
    watch?: FrontEnv['watch']
    /** Records each call. */
    record?: FrontEnv['record']
    begin?: FrontEnv['begin']
    /** Issues and verifies temporary credentials. */
    sessions: Sessions
    /** The conditions for reporting readiness. By default, the endpoint is ready when a cluster is usable. */
    health?: HealthOptions | undefined
    /** The origins whose web pages may call the endpoint. By default, none may. */
    allowedOrigins?: ReadonlyArray<string> | undefined
    /** The sources of `/metrics`. */
    metrics?: ReadonlyArray<MetricSource>
    /** Blocks calls while the service is paused. `/metrics` is not blocked. */
    gated?: (handler: HttpHandler<HttpIncoming>) => HttpHandler<HttpIncoming>
  }>

const POLLED_PATHS = new Set(['/health', '/metrics', SUBNETS_PATH])

/** The APIs that must be loaded to answer a request. `undefined`: all of them. */
const apisNeededBy = (head: HttpHead): ReadonlyArray<string> | undefined =>
  head.method === 'GET' && POLLED_PATHS.has(head.path) && !isForAws(head) ? [] : signedServiceIds(head)

/** The AWS endpoint, including hsmlab's own pages, which users and scripts read with unsigned GET requests. */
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
  const tokens = sts({ ...env, access })
  const apis = derived(env.services, (loaded) => mergeServices([...loaded, reading, tokens]))
  const page = ownPages({ view: controller.view, access, health, logHealth: env.logHealth }, apis)
  const handler = derived(apis, (services) => {
    const front = awsFront({ ...env, access }, services)
    const api = gated(async (incoming) => (await page(incoming)) ?? front(incoming))
    const scrape = metricsRoute(metrics)
    // A signed request for /metrics is meant for a bucket of that name.
    return guardBrowsers({ logger, allowedOrigins }, services, (incoming) =>
      asksForMetrics(incoming) && !isForAws(incoming) ? scrape(incoming) : api(incoming),
    )
  })
  return async (incoming) => {
    await env.load?.(apisNeededBy(incoming))
    return handler()(incoming)
  }
}
