import * as E from 'fp-ts/lib/Either.js'
import { DEFAULT_HOME_REGION, homeZonesOf } from '@hsmlab/domain/cluster'
import { type AsyncResult, type Fault, serviceNames } from '@hsmlab/operator-api'
import type { RunningInstance, ProgramContainer, CheckResult } from '../ports/instance.ts'
import { type Composition, programContainer } from './composition.ts'
import { byDocker, inspect, stopContainers } from './containers.ts'
import type { DockerFaults } from './docker-faults.ts'
import { hiddenSettings } from './hidden-settings.ts'

export type DockerUse = Readonly<{
  /** Each start of the program is a new start of its container, also if that is running. */
  restartsProgram: boolean
  /** `kill-hsm` kills the HSM's zone, unless another HSM is there. */
  killsZones: boolean
}>

const programIn = (
  composition: Composition,
  service: string,
  wantsPast: boolean,
  { restartsProgram }: DockerUse,
): AsyncResult<ProgramContainer> =>
  byDocker(async () => {
    const { docker } = composition
    const found = await programContainer(composition, service)
    const { id } = found
    const keepsRunning = found.isRunning && !restartsProgram
    if (!keepsRunning) await stopContainers(docker, [found])
    const [{ exitedAt } = found] = await inspect(docker, [id])
    if (!keepsRunning) await docker(['start', id])
    const [now = found] = await inspect(docker, [id])
    // docker takes the time of a start so late that the first lines can be older.
    const lines = wantsPast || !keepsRunning ? `--since ${exitedAt ?? 0}` : '--tail 0'
    // The log ends before docker knows the exit code. Under a restart policy, `wait` could miss the exit.
    const exitCode = now.restartPolicy === 'no' ? 'wait' : `inspect --format '{{.State.ExitCode}}'`
    return {
      follow: `docker logs --follow ${lines} ${id}; exit "$(docker ${exitCode} ${id})"`,
      port: now.port,
      hasExited: !now.isRunning,
      // A failure is ignored, because the container may already have exited or been removed.
      leave: async () => void (keepsRunning || (await byDocker(() => stopContainers(docker, [now])))),
    }
  })

const widenedToZone = async (instance: RunningInstance, fault: Fault): AsyncResult<Fault> => {
  if (fault.fault !== 'kill-hsm') return E.right(fault)
  const status = await instance.status()
  if (E.isLeft(status)) return status
  const all = status.right.clusters.flatMap(({ hsms }) => hsms)
  const zone = all.find(({ hsmId }) => hsmId === fault.hsm)?.availabilityZone
  const isAlone = zone !== undefined && all.filter(({ availabilityZone }) => availabilityZone === zone).length === 1
  return E.right(isAlone ? { fault: 'kill-az', zone } : fault)
}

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

const outageOf = (faults: DockerFaults): string | undefined => (faults.isAnyActive() ? 'a fault of docker' : undefined)

/** Wraps a containerized instance so that docker injects the faults that it supports. */
export const withDocker = (
  instance: RunningInstance,
  composition: Composition,
  faults: DockerFaults,
  use: DockerUse,
): RunningInstance => ({
  ...instance,
  inject: async (asked) => {
    const fault = use.killsZones ? await widenedToZone(instance, asked) : E.right(asked)
    return E.isLeft(fault)
      ? fault
      : (faults.canDo(fault.right) ? faults : instance).inject(fault.right, outageOf(faults))
  },
  heal: (id) => (faults.has(id) ? faults : instance).heal(id, outageOf(faults)),
  stoppable: async () => {
    const status = await instance.status()
    if (E.isLeft(status)) return status
    const zones = homeZonesOf(status.right.region ?? DEFAULT_HOME_REGION)
    return E.right([...serviceNames, 'nats', ...zones.map((zone) => `nats-${zone}`)])
  },
  searchFiles: (texts) => searchVolumes(composition, texts),
  containers: {
    project: composition.project,
    untilHealthy: faults.untilHealthy,
    program: (service, wantsPast) => programIn(composition, service, wantsPast, use),
    hiddenSettings: (service) =>
      byDocker(async () => hiddenSettings(composition.docker, await programContainer(composition, service))),
  },
})
