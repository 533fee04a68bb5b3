import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult } from '@hsmlab/protocol/local'
import type { RunningInstance, ProgramContainer, CheckResult } from '../ports/instance.ts'
import type { Composition } from './composition.ts'
import { byDocker, containersWith, inspect } from './containers.ts'
import type { DockerFaults } from './docker-faults.ts'
import { DockerFailure } from './docker.ts'

/** The same grace period between SIGTERM and SIGKILL that commands get. */
const STOP_SECONDS = '3'

const programIn = (
  { docker, project }: Composition,
  service: string,
  wantsPast: boolean,
): AsyncResult<ProgramContainer> =>
  byDocker(async () => {
    const [found, another] = await containersWith(docker, { project, service })
    if (found === undefined) {
      throw new DockerFailure(
        `The composition ${project} has no container of the service ${service}. Make it with: docker compose up --detach ${service}`,
      )
    }
    if (another !== undefined)
      throw new DockerFailure(`The service ${service} has several containers. A program has one.`)
    const { id, isRunning } = found
    if (!isRunning) await docker(['start', id])
    const [now = found] = await inspect(docker, [id])
    const lines = wantsPast || !isRunning ? `--since ${now.startedAt}` : '--tail 0'
    return {
      follow: `docker logs --follow ${lines} ${id}; exit "$(docker inspect --format '{{.State.ExitCode}}' ${id})"`,
      port: now.port,
      // A failure is ignored, because the container may already have exited or been removed.
      leave: async () => void (isRunning || (await byDocker(() => docker(['stop', '-t', STOP_SECONDS, id])))),
    }
  })

/** Exits with 0 whether grep finds something or not. A file that is removed while it is read counts as empty. */
const SEARCH = 'command -v grep >/dev/null && { grep -r -l -s -F -f - /data; true; }'

/** Searches the data volumes for texts. The search may miss older records, which LevelDB compresses. */
const searchVolumes = async (
  { docker, containers, operator }: Composition,
  texts: ReadonlyArray<string>,
): Promise<CheckResult | undefined> => {
  if (texts.length === 0) return undefined
  const all = [['operator', operator] as const, ...containers]
  const hits = await byDocker(() =>
    Promise.all(
      all.map(async ([service, id]) => {
        const files = await docker(['exec', '--interactive', id, 'sh', '-c', SEARCH], `${texts.join('\n')}\n`)
        return files === '' ? [] : files.split('\n').map((file) => `${service}:${file}`)
      }),
    ),
  )
  if (E.isLeft(hits)) return undefined
  const found = hits.right.flat()
  return found.length === 0
    ? { holds: true, found: `the passwords of this run (${texts.length}) are in no file of ${all.length} containers` }
    : { holds: false, found: `found in ${found.join(', ')}` }
}

/** Wraps a containerized instance so that docker injects the faults that it supports. */
export const withDocker = (
  instance: RunningInstance,
  composition: Composition,
  faults: DockerFaults,
): RunningInstance => ({
  ...instance,
  inject: (fault) => (faults.canDo(fault) ? faults : instance).inject(fault),
  heal: (id) => (faults.has(id) ? faults : instance).heal(id),
  searchFiles: (texts) => searchVolumes(composition, texts),
  containers: {
    untilHealthy: faults.untilHealthy,
    program: (service, wantsPast) => programIn(composition, service, wantsPast),
  },
})
