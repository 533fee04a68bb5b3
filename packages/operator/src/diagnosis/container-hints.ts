/**
 * The fixes for containers, as lines of the form `advice: command`. Each command acts only on the containers that it names, in Compose 2
 * and in docker-compose 1.29.
 *
 * `docker compose start` and a plain `up` follow `depends_on`, so they would end other outages too. A container that `up` creates gets the
 * variables of the user's present shell, so `withCompositionHints` puts those of the first start in front of the command.
 */

import type { Diagnosis, OutageCause } from '@hsmlab/protocol/local'
import type { Monitor } from './monitor.ts'

const UP = 'docker compose up -d --no-deps'

/** Starts a stopped container, and creates a removed one. */
export const startHint = (container: string): string =>
  [
    `Start its container: ${UP} --no-recreate ${container}`,
    `If it does not stay up, read its log: docker compose logs --tail 5 ${container}`,
  ].join('\n')

/** Only a new container gets a lost network back without the names of the project and of that network. */
const recreate = (containers: string): string => `${UP} --force-recreate ${containers}`

/** For a component that has lost a network. */
export const reconnectHint = (container: string | undefined): string =>
  container === undefined
    ? 'Check the network and the firewall of its host.'
    : `Replace its container, which restores all its networks: ${recreate(container)}`

/** For a container that runs, but does not answer. */
export const resumeHint = (container: string): string =>
  [
    `If its container is paused, resume it: docker compose unpause ${container}`,
    `Otherwise, replace its container: ${recreate(container)}`,
  ].join('\n')

/** For containers whose state is unknown. */
export const restartHint = (containers: ReadonlyArray<string>): string =>
  [
    `Restart a stopped or paused container: docker compose restart ${containers.join(' ')}`,
    `Replace a removed or disconnected one: ${recreate(containers.join(' '))}`,
    'If a volume was emptied, fill it again: docker compose restart instance',
  ].join('\n')

export type Composition = Readonly<{
  /** The variables of docker-compose.yml as lines of `NAME=value`. Those that were not set have an empty value. */
  variables: string
  /** The operator's notes on refused volumes: a line with the cause, and then the lines of its fix. */
  outdatedVolumes: () => Promise<ReadonlyArray<string>>
}>

const quoted = (value: string): string =>
  /^[\w@%+=:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`

const assignmentsOf = (variables: string): string =>
  [...variables.matchAll(/^(\w+)=(.+)$/gm)].map(([, name, value = '']) => `${name}=${quoted(value)} `).join('')

/** A service whose volume is refused cannot be started, so the note explains its outage. */
const withVolumeNote = (cause: OutageCause, notes: ReadonlyArray<string>): OutageCause => {
  const container = /docker compose .* (\S+)$/m.exec(cause.fix ?? '')?.[1]
  const note = notes.find((each) => each.startsWith(`The volume ${container} `))
  if (note === undefined) return cause
  const [reason, ...steps] = note.split('\n').map((line) => line.trim())
  return { ...cause, text: `${cause.summary}. ${reason}`, fix: steps.join('\n') }
}

/** Completes the fixes of a monitor's diagnoses with the facts that only the operator of a composition has. */
export const withCompositionHints = (monitor: Monitor, { variables, outdatedVolumes }: Composition): Monitor => {
  const assignments = assignmentsOf(variables)
  const withVariables = ({ fix, ...cause }: OutageCause): OutageCause =>
    fix === undefined
      ? cause
      : { ...cause, fix: fix.replaceAll(/docker compose (?:up|run) /g, (command) => assignments + command) }
  const completed = async (diagnosis: Diagnosis): Promise<Diagnosis> => {
    if (diagnosis.causes.length === 0) return diagnosis
    const notes = await outdatedVolumes()
    return { ...diagnosis, causes: diagnosis.causes.map((cause) => withVariables(withVolumeNote(cause, notes))) }
  }
  return {
    ...monitor,
    diagnose: (...args) => monitor.diagnose(...args).then(completed),
    follow: () => monitor.follow().then(completed),
  }
}
