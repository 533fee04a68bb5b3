import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readServiceKeys, systemReason, writeSecretFile } from '@hsmlab/adapter-node/local'
import { ServiceCredentials } from '@hsmlab/operator-api'
import type { Instance } from '../data-folder/instance-folder.ts'
import { type Service, titleOf } from '../services/service.ts'

/** The paths of a service's files in its data folder `root`, other than its logs. */
export const servicePaths = (root: string, service: Pick<Service, 'name' | 'zone'>) => {
  const folder = join(root, 'services', titleOf(service))
  return {
    folder,
    credentials: join(folder, 'credentials.json'),
    /** This file lists the log folders that the service must create. The service then removes it, and a missing log becomes an error. */
    logsToMake: join(folder, 'logs-to-make'),
  } as const
}

/** A service's addresses and settings, without its keys. */
export type ServiceSettings = Omit<ServiceCredentials, 'keys' | 'hardware'>

/** The credentials of a service. They contain no secret of another service, except those that all HSM nodes share. */
export const credentialsOf = (
  { keys, roots }: Instance,
  service: Service,
  given: ServiceSettings,
): ServiceCredentials => ({
  ...given,
  keys: keys.get(service) ?? {},
  ...(service.zone !== undefined && { hardware: roots }),
})

/** Rejects with the system's error. */
export const writeCredentials = (root: string, service: Service, credentials: ServiceCredentials): Promise<void> =>
  writeSecretFile(
    servicePaths(root, service).credentials,
    `${JSON.stringify(ServiceCredentials.encode(credentials), undefined, 2)}\n`,
  )

/** Left: why the credentials cannot be read. */
export const readCredentials = async (
  root: string,
  service: Service,
): Promise<E.Either<string, ServiceCredentials>> => {
  const path = servicePaths(root, service).credentials
  try {
    return E.mapLeft(() => `${path} is missing or damaged`)(await readServiceKeys(path, ServiceCredentials))
  } catch (cause) {
    return E.left(`${path} cannot be read: ${systemReason(cause)}`)
  }
}
