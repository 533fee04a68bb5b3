/** The state of this process's guard. Tests change variables, so a later change can add a guarded profile, but never removes an address. */

import { Socket } from 'node:net'
import { type ConfiguredEndpoint, configuredEndpoints, selectedProfiles } from '@hsmlab/instance'
import { shellEnvironment } from '../process-environment.ts'
import { decide, type GuardTarget } from './decide.ts'
import { addressOf } from './signed-request.ts'
import { type Guard, installGuard } from './transports.ts'

const addresses = { running: new Set<string>(), ofTargets: new Set<string>() }
/** The keys are the endpoints as JSON, because each `isolateTests` adds them again. */
const ofShell = new Map<string, ConfiguredEndpoint>()
let current: Readonly<{ target: GuardTarget; hasFileEnded: () => boolean }> | undefined

const guard: Guard = {
  decide: (request) =>
    current &&
    decide(
      { ...addresses, ofShell: [...ofShell.values()], profiles: selectedProfiles(process.env), target: current.target },
      request,
    ),
  // Node's own objects are foreign in a sandbox. Without one, a late timer cannot be told from the next file.
  isOver: () => !(Socket instanceof Object) && current?.hasFileEnded() === true,
}

export const noteCluster = (endpoint: string, state: 'running' | 'stopped'): void =>
  void addresses.running[state === 'running' ? 'add' : 'delete'](addressOf(endpoint))

/** Adds the endpoints that the user's settings name now to those that are guarded. */
export const noteShellEndpoints = (): void => {
  for (const endpoint of configuredEndpoints(shellEnvironment())) ofShell.set(JSON.stringify(endpoint), endpoint)
}

/** Guards the requests of this process from now on, in the place of any earlier target. */
export const guardRequests = (target: GuardTarget, hasFileEnded: () => boolean): void => {
  current = { target, hasFileEnded }
  if (target._tag === 'started') addresses.ofTargets.add(addressOf(target.endpoint))
  installGuard(guard)
}
