import * as t from 'io-ts'
import { composeCommand, parseJson } from '@hsmlab/base'
import type { Composition } from './composition.ts'
import { containersWith, stopContainers } from './containers.ts'
import { DockerFailure } from './docker.ts'

/** The operator's volume lives exactly as long as the cluster, and every later run finds it, from any folder or host. */
const FILE = '/data/restore-point.json'
export const discardHint = ({ project }: Composition): string =>
  `To keep the Compose project as it is now: ${composeCommand(project, 'exec operator rm')} ${FILE}`

const RestorePoint = t.type({
  clusterId: t.string,
  hsms: t.readonlyArray(t.type({ availabilityZone: t.string, eniIp: t.string })),
  containers: t.readonlyArray(
    t.type({ id: t.string, isRunning: t.boolean, isPaused: t.boolean, restartPolicy: t.string }),
  ),
})

/** The HSMs and the user's containers, as they were before a run changed them. */
export type RestorePoint = Readonly<t.TypeOf<typeof RestorePoint>>

const inOperator = ({ docker, operator }: Composition, line: string, ...args: ReadonlyArray<string>): Promise<string> =>
  docker(['exec', operator, 'sh', '-c', line, FILE, ...args])

export const readRestorePoint = async (composition: Composition): Promise<RestorePoint | undefined> => {
  const text = await inOperator(composition, '[ ! -e "$0" ] || cat "$0"')
  if (text === '') return undefined
  const point = parseJson(text)
  if (RestorePoint.is(point)) return point
  throw new DockerFailure(`An earlier run has left ${FILE}, which is damaged. ${discardHint(composition)}`)
}

export const writeRestorePoint = (composition: Composition, point: RestorePoint): Promise<unknown> =>
  inOperator(composition, 'printf %s "$1" > "$0"', JSON.stringify(point))

export const removeRestorePoint = (composition: Composition): Promise<unknown> => inOperator(composition, 'rm -f "$0"')

/** Exists while a run may have faults in containers, so that the next run can tell them from the user's. */
const RUN_MARKER = '/data/docker-faults'

export const markRun = ({ docker, operator }: Composition, isRunning: boolean): Promise<unknown> =>
  docker(['exec', operator, 'sh', '-c', isRunning ? ': > "$0"' : 'rm -f "$0"', RUN_MARKER])

export const hasUnfinishedRun = async ({ docker, operator }: Composition): Promise<boolean> =>
  (await docker(['exec', operator, 'sh', '-c', '[ ! -e "$0" ] || echo yes', RUN_MARKER])) !== ''

/** Starts the containers anew that were running, so that none keeps the damage of an incident. Removed containers are left out. */
export const restoreContainers = async ({ docker, project }: Composition, point: RestorePoint): Promise<void> => {
  const present = (await containersWith(docker, { project })).filter(({ id }) =>
    point.containers.some((each) => each.id === id),
  )
  await stopContainers(docker, present)
  for (const { id, isRunning, isPaused, restartPolicy } of point.containers) {
    const now = present.find((each) => each.id === id)
    if (now === undefined) continue
    if (now.restartPolicy !== restartPolicy) await docker(['update', '--restart', restartPolicy, id])
    if (isRunning) await docker(['start', id])
    if (isPaused) await docker(['pause', id])
  }
}
