import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import { composeNameOf } from '../services/compose-zone.ts'
import type { Instance } from '../data-folder/instance-folder.ts'
import { type Service, titleOf } from '../services/service.ts'

/** The operator's volume has a note for each refused volume. `status` shows it, because the refused service does not run. */
const pathOf = ({ paths }: Instance, service: Service): string =>
  join(paths.root, 'services', `${titleOf(service)}.outdated`)

export const outdatedVolumeText = ({ region }: Instance, service: Service, cause: string): string => {
  const name = composeNameOf(region, service)
  return [
    `The volume ${name} is empty or an outdated copy, so its service does not start. It ${cause}.`,
    `Stop the service: docker compose stop ${name}`,
    `Put the current volume back, or accept the loss: docker compose run --rm instance accept-loss ${name}`,
    `Then start it again: docker compose restart ${name}`,
  ].join('\n  ')
}

/** Stores why a volume is refused. Without `message`, removes the note. Rejects with the system's error. */
export const noteOutdated = (instance: Instance, service: Service, message?: string): Promise<void> =>
  message === undefined
    ? rm(pathOf(instance, service), { force: true })
    : writeSecretFile(pathOf(instance, service), message)

/** The messages of all refused volumes, from the operator's folder `root`. Rejects with the system's error. */
export const outdatedVolumes = async (root: string): Promise<ReadonlyArray<string>> => {
  const folder = join(root, 'services')
  const names = existsSync(folder) ? (await readdir(folder)).filter((name) => name.endsWith('.outdated')) : []
  const notes = await Promise.all(names.map((name) => readFileIfAny(join(folder, name))))
  return notes.filter((note) => note !== undefined)
}
