import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { composeProjectOf, readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import { fixText, type OutdatedVolume, outdatedVolumeHint } from '@hsmlab/operator'
import { composeNameOf } from '../services/compose-zone.ts'
import type { Instance } from '../data-folder/instance-folder.ts'
import { type Service, titleOf } from '../services/service.ts'

/** The operator's volume has a note for each refused volume. `status` shows it, because the refused service does not run. */
const pathOf = ({ paths }: Instance, service: Service): string =>
  join(paths.root, 'services', `${titleOf(service)}.outdated`)

export const outdatedVolumeText = ({ region, paths }: Instance, service: Service, cause: string): string => {
  const name = composeNameOf(region, service)
  const fix = fixText(outdatedVolumeHint(name), { COMPOSE_PROJECT_NAME: composeProjectOf(paths.root) })
  return [
    `The volume ${name} is empty or an outdated copy, so its service does not start. It ${cause}.`,
    ...fix.split('\n'),
  ].join('\n  ')
}

/** Stores why a volume is refused. Without `message`, removes the note. Rejects with the system's error. */
export const noteOutdated = (instance: Instance, service: Service, message?: string): Promise<void> =>
  message === undefined
    ? rm(pathOf(instance, service), { force: true })
    : writeSecretFile(pathOf(instance, service), message)

/** The messages of all refused volumes, from the operator's folder `root`. Rejects with the system's error. */
export const outdatedVolumes = async (root: string): Promise<ReadonlyArray<OutdatedVolume>> => {
  const folder = join(root, 'services')
  const names = existsSync(folder) ? (await readdir(folder)).filter((name) => name.endsWith('.outdated')) : []
  const notes = await Promise.all(names.map((name) => readFileIfAny(join(folder, name))))
  return notes.flatMap((note, at) =>
    note === undefined ? [] : { service: basename(names[at] ?? '', '.outdated'), note },
  )
}
