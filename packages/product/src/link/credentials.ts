import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readServiceKeys, systemReason, writeSecretFile } from '@hsmlab/adapter-node/local'
import { ServiceCredentials } from '@hsmlab/protocol/local'
import type { Instance } from '../instance/instance-folder.ts'
import { type Service, titleOf } from '../services/service.ts'

/** What a service has in its own data folder `root`, beside its logs. */
export const servicePaths = (root: string, service: Pick<Service, 'name' | 'zone'>) => {
  const folder = join(root, 'services', titleOf(service))
  return {
    folder,
    credentials: join(folder, 'credentials.json'),
    /** Names the folders of logs that the service is to make. It removes the file then: later a missing log is a failure. */
    logsToMake: join(folder, 'logs-to-make'),
  } as const
}

/** How a service is reached and set up, apart from its keys. */
export type Surroundings = Omit<ServiceCredentials, 'keys' | 'hardware'>

/** The credentials of a part. They have no secret of another part, apart from what all HSM nodes have in common. */
export const credentialsOf = (
  { keys, roots }: Instance,
  service: Service,
  given: Surroundings,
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

/** Left: why there are none. */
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
