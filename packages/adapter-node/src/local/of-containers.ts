import { existsSync } from 'node:fs'
import { join } from 'node:path'

/** Whether the folder belongs to Docker Compose: it is the operator's volume, or `scripts/make-nats-credentials` has prepared it. */
export const isOfContainers = (dataDirectory: string): boolean => existsSync(join(dataDirectory, 'nats', 'ca'))

/** The command that starts the instance of this data folder. `options` are added to `hsmlab up`. */
export const upCommand = (dataDirectory: string, ...options: ReadonlyArray<string>): string =>
  isOfContainers(dataDirectory) ? 'docker compose up --wait' : ['hsmlab up', ...options].join(' ')

export const COMPOSE_BACKUP_HINT =
  'To back up or restore a composition, stop it and copy all its volumes: see docs/guides/backups.md#back-up-under-compose'
