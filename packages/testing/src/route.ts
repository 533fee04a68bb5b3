import { GLOBAL_ENDPOINT, SERVICE_ENDPOINTS } from '@hsmlab/instance'
import type { GuardTarget } from './guard/decide.ts'
import { guardRequests, noteShellEndpoints } from './guard/process-guard.ts'
import { applyVariables, type Changes, restoreVariables } from './process-environment.ts'
import { internalsOf, requestedServices } from './start-cluster.ts'
import type { TestCluster } from './test-cluster.ts'

/** Leads the AWS requests of this process to one cluster, by its variables and the guard. */
export interface Route {
  /** Replaces any other route. */
  readonly enter: () => void
  /** Restores the variables. The guard stays. */
  readonly leave: () => void
}

let entered: Route | undefined

/** A surrounding `hsmlab run --services` limits the services too, so they are read from the cluster's variables. */
const servicesIn = (changes: Changes): GuardTarget['services'] =>
  changes[GLOBAL_ENDPOINT]
    ? undefined
    : Object.entries(SERVICE_ENDPOINTS).flatMap(([service, name]) => (changes[name] ? [service] : []))

/** Creates a route and enters it, also if the cluster is still starting. `hasFileEnded`: the runner's own answer, if it has one. */
export const openRoute = (cluster: TestCluster | Promise<TestCluster>, hasFileEnded?: () => boolean): Route => {
  let target: GuardTarget = { _tag: 'starting', services: requestedServices(cluster) }
  let changes: Changes | undefined
  let hasLeft = false
  const route: Route = {
    enter: () => {
      entered = route
      guardRequests(target, hasFileEnded ?? (() => hasLeft))
      if (changes !== undefined) applyVariables(changes)
    },
    leave: () => {
      hasLeft = true
      if (changes !== undefined) restoreVariables(changes)
    },
  }
  const update = (next: GuardTarget): void => {
    target = next
    // jest runs no hook of a file whose tests are all skipped, and may have gone on to the next file.
    if (entered === route && hasFileEnded?.() !== true) route.enter()
  }
  const onStart = (started: TestCluster): void => {
    changes = internalsOf(started).changes
    update({ _tag: 'started', endpoint: started.endpoint, services: servicesIn(changes) })
  }
  noteShellEndpoints()
  route.enter()
  // The hooks report a failed start.
  if ('then' in cluster) cluster.then(onStart).catch(() => update({ _tag: 'failed', services: target.services }))
  else onStart(cluster)
  return route
}
