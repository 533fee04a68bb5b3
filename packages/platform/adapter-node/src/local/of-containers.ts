import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { composeCommand } from '@hsmlab/base'

/** Whether the folder belongs to Docker Compose: it is the operator's volume, or `scripts/make-nats-credentials` has prepared it. */
export const isOfContainers = (dataDirectory: string): boolean => existsSync(join(dataDirectory, 'nats', 'ca'))

/** The file in which each start of a composition leaves the name of its project. */
export const composeProjectFile = (dataDirectory: string): string => join(dataDirectory, 'nats', 'project')

const textOf = (path: string): string => {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    // A hint is still of use without the project.
    return ''
  }
}

/** The project of this container. docker-compose 1.29 does not pass on the name of `-p`, but it begins the names of the volumes. */
export const ownComposeProject = (): string | undefined =>
  process.env['COMPOSE_PROJECT_NAME'] ||
  /\/([\w-]+)_(?:programs|region|controller|audit-sink|client-proxy|hsm-node-[a-z\d-]+)\/_data \/(?:programs|data) /.exec(
    textOf('/proc/self/mountinfo'),
  )?.[1]

/** The Compose project that has used this folder last, if that is known. */
export const composeProjectOf = (dataDirectory: string): string | undefined =>
  textOf(composeProjectFile(dataDirectory)).trim() || ownComposeProject()

/** A command of Docker Compose for the project of this folder. */
export const composeCommandOf = (dataDirectory: string, command: string): string =>
  composeCommand(composeProjectOf(dataDirectory), command)

/** The command that starts the instance of this data folder. `options` are added to `hsmlab up`. */
export const upCommand = (dataDirectory: string, ...options: ReadonlyArray<string>): string =>
  isOfContainers(dataDirectory) ? composeCommandOf(dataDirectory, 'up --wait') : ['hsmlab up', ...options].join(' ')

export const COMPOSE_BACKUP_HINT =
  'To back up or restore a Compose project, stop it and copy all its volumes: see docs/operate/backups.md#back-up-under-compose'
