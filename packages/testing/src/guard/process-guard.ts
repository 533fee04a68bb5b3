/** The state of this process's guard. Tests change variables, so the guard never reads one to decide on a request. */

import { Socket } from 'node:net'
import { configuredEndpoints } from '@hsmlab/instance'
import { shellEnvironment } from '../process-environment.ts'
import { decide, type GuardTarget } from './decide.ts'
import { addressOf } from './signed-request.ts'
import { type Guard, installGuard } from './transports.ts'

const addresses = {
  running: new Set<string>(),
  ofTargets: new Set<string>(),
  ofShell: new Set<string>(),
  emulators: new Set<string>(),
}
let current: Readonly<{ target: GuardTarget; hasFileEnded: () => boolean }> | undefined

const guard: Guard = {
  decide: (request) => current && decide({ ...addresses, target: current.target }, request),
  // Node's own objects are foreign in a sandbox. Without one, a late timer cannot be told from the next file.
  isOver: () => !(Socket instanceof Object) && current?.hasFileEnded() === true,
}

export const noteCluster = (endpoint: string, state: 'running' | 'stopped'): void =>
  void addresses.running[state === 'running' ? 'add' : 'delete'](addressOf(endpoint))

/** Adds the endpoints that the user's settings name now to those that are guarded. */
export const noteShellEndpoints = (): void => {
  for (const { url, isOfAbsentService } of configuredEndpoints(shellEnvironment())) {
    addresses.ofShell.add(addressOf(url))
    if (isOfAbsentService) addresses.emulators.add(addressOf(url))
  }
}

/** Guards the requests of this process from now on, in the place of any earlier target. */
export const guardRequests = (target: GuardTarget, hasFileEnded: () => boolean): void => {
  current = { target, hasFileEnded }
  if (target._tag === 'started') addresses.ofTargets.add(addressOf(target.endpoint))
  installGuard(guard)
}
