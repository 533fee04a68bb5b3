/** The fixes for containers. */

import type { Diagnosis, OutageCause } from '@hsmlab/operator-api'
import type { Cause, RawDiagnosis } from './evidence.ts'
import { containersOf, type Fix, fixText } from './fix.ts'
import type { Monitor } from './monitor.ts'

/** Starts a stopped container, and creates a removed one. */
export const startHint = (...containers: ReadonlyArray<string>): Fix => [
  { advice: 'Start its container', action: { _tag: 'start', containers } },
  { advice: 'If it does not stay up, read its log', action: { _tag: 'logs', containers } },
]

/** For a component that has lost a network. Only a new container gets it back without the name of that network. */
export const reconnectHint = (container: string | undefined): Fix => [
  container === undefined
    ? { advice: 'Check the network and the firewall of its host.' }
    : {
        advice: 'Replace its container, which restores all its networks',
        action: { _tag: 'recreate', containers: [container] },
      },
]

/** For a container that runs, but does not answer. */
export const resumeHint = (...containers: ReadonlyArray<string>): Fix => [
  { advice: 'If its container is paused, resume it', action: { _tag: 'unpause', containers } },
  { advice: 'Otherwise, replace its container', action: { _tag: 'recreate', containers } },
]

/** For containers whose state is unknown. */
export const restartHint = (...containers: ReadonlyArray<string>): Fix => [
  { advice: 'Restart a stopped or paused container', action: { _tag: 'restart', containers } },
  { advice: 'Replace a removed or disconnected one', action: { _tag: 'recreate', containers } },
  { advice: 'If a volume was emptied, fill it again', action: { _tag: 'restart', containers: ['instance'] } },
]

/** For a service whose volume is refused. */
export const outdatedVolumeHint = (...containers: ReadonlyArray<string>): Fix => [
  { advice: 'Stop the service', action: { _tag: 'stop', containers } },
  { advice: 'Put the current volume back, or accept the loss', action: { _tag: 'accept-loss', containers } },
  { advice: 'Then start it again', action: { _tag: 'restart', containers } },
]

/** The operator's note on the refused volume of a service. Its first line is the cause, and the others are the fix. */
export type OutdatedVolume = Readonly<{ service: string; note: string }>

export type Composition = Readonly<{
  /** The variables of docker-compose.yml as lines of `NAME=value`. Those that were not set have an empty value. */
  variables?: string | undefined
  outdatedVolumes?: (() => Promise<ReadonlyArray<OutdatedVolume>>) | undefined
}>

/** A service whose volume is refused cannot be started, so the note explains its outage. */
const withVolumeNote = (cause: Cause, volumes: ReadonlyArray<OutdatedVolume>): Cause => {
  const [container] = containersOf(cause.fix)
  const { note } = volumes.find(({ service }) => service === cause.components[0]) ?? {}
  if (container === undefined || note === undefined) return cause
  return { ...cause, text: `${cause.summary}. ${note.split('\n', 1).join()}`, fix: outdatedVolumeHint(container) }
}

/** Writes the fixes of a monitor's diagnoses as text, with the facts that only the operator of a composition has. */
export const withCompositionHints = (
  monitor: Monitor<RawDiagnosis>,
  { variables = '', outdatedVolumes }: Composition,
): Monitor => {
  const values = Object.fromEntries(
    [...variables.matchAll(/^(\w+)=(.+)$/gm)].map(([, name = '', value]) => [name, value]),
  )
  const printed = ({ fix, kind: _kind, ...cause }: Cause): OutageCause =>
    fix === undefined ? cause : { ...cause, fix: fixText(fix, values) }
  const completed = async ({ causes, ...diagnosis }: RawDiagnosis): Promise<Diagnosis> => {
    const volumes = causes.length === 0 ? [] : ((await outdatedVolumes?.()) ?? [])
    return { causes: causes.map((cause) => printed(withVolumeNote(cause, volumes))), ...diagnosis }
  }
  return {
    ...monitor,
    diagnose: (...args) => monitor.diagnose(...args).then(completed),
    follow: () => monitor.follow().then(completed),
  }
}
