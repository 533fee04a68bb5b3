import * as E from 'fp-ts/lib/Either.js'
import type { Access, Service } from '@hsmlab/aws-front'
import { canonicalJson, type Json } from '@hsmlab/base'
import type { ControlPlaneView } from '@hsmlab/operator-api'
import { type HttpHead, type HttpResponse, isForAws } from '@hsmlab/ports'
import type { ControllerSide } from '../controller-side.ts'
import { type Health, healthOf, type HealthOptions, type LogHealth } from './health.ts'
import { welcome } from './welcome.ts'

type PagesEnv = Readonly<{
  view: ControllerSide['view']
  access: Access
  health?: HealthOptions | undefined
  logHealth?: (() => LogHealth) | undefined
}>

const json = (status: number, content: Json): HttpResponse => ({
  status,
  headers: { 'content-type': 'application/json', 'cache-control': 'no-store' },
  body: `${canonicalJson(content)}\n`,
})

const statusOf = ({ missing }: Health): number => (missing === undefined ? 200 : 503)

const healthJson = (health: Health, { problems }: LogHealth): HttpResponse => {
  const { missing, clusters } = health
  const status = missing === undefined ? 'ready' : 'not ready'
  return json(statusOf(health), { status, missing, clusters, ...(problems.length > 0 && { problems }) })
}

/** The state of each service, in the format that tools for LocalStack expect. */
const localStackJson = (health: Health, { stopped }: LogHealth, services: ReadonlyArray<Service>): HttpResponse => {
  const state = health.missing === undefined ? 'running' : 'starting'
  return json(statusOf(health), {
    edition: 'hsmlab',
    services: Object.fromEntries(
      services.map(({ model }) => [model.endpointPrefix, stopped.includes(model.serviceId) ? 'error' : state]),
    ),
  })
}

const NOTHING: ControlPlaneView = { clusters: [], vpcs: [], problems: [] }

/** Clients read this list of CIDR blocks before they dial an address. No bucket can have this name. */
export const SUBNETS_PATH = '/_hsmlab/hsm-subnets'

/** Without that list, the client of another user could dial a simulated address on the real network. */
export const isForEveryUser = (head: HttpHead): boolean =>
  head.method === 'GET' && head.path === SUBNETS_PATH && !isForAws(head)

const subnetsPage = (subnets: ReadonlyArray<string> | undefined): HttpResponse => ({
  status: subnets === undefined ? 503 : 200,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' },
  body: `${subnets?.join('\n') ?? 'The controller does not answer.'}\n`,
})

const PATHS = new Set([SUBNETS_PATH, '/', '/health', '/_localstack/health'])

/**
 * The endpoint's unsigned pages for users and scripts. They return status 503 until a cluster is usable and 200 afterwards, so that a
 * script can wait on any of them.
 */
export const ownPages = (
  { view, access, health: options, logHealth = () => ({ problems: [], stopped: [] }) }: PagesEnv,
  services: () => ReadonlyArray<Service>,
): ((request: HttpHead) => Promise<HttpResponse | undefined>) => {
  let wasReady = false
  return async (request) => {
    const { method, path, headers } = request
    if ((method !== 'GET' && method !== 'HEAD') || isForAws(request) || !PATHS.has(path)) return undefined
    const seen = await view()
    const { clusters, vpcs, problems, hsmSubnets } = E.isLeft(seen) ? NOTHING : seen.right
    if (path === SUBNETS_PATH) return subnetsPage(hsmSubnets)
    const missing = E.isLeft(seen)
      ? 'The controller does not answer.'
      : problems.find(({ kind }) => kind === 'damaged')?.message
    const health: Health = missing === undefined ? healthOf(clusters, options, wasReady) : { missing, clusters }
    const own = logHealth()
    const logs = { ...own, problems: [...problems, ...own.problems] }
    wasReady ||= health.missing === undefined
    if (path === '/_localstack/health') return localStackJson(health, logs, services())
    if (path === '/health' || headers['accept']?.includes('application/json') === true) return healthJson(health, logs)
    return {
      status: statusOf(health),
      headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' },
      body: welcome(
        services().map(({ model }) => model.title),
        vpcs,
        health,
        logs.problems,
        access.isOpen,
        options?.homeRegion,
      ),
    }
  }
}
