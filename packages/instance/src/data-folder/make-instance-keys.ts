import { drawSecrets, type KeyGenerationDeps, lacksSecrets, othersOf, type Secrets } from '../services/keys.ts'
import type { Service } from '../services/service.ts'

/** The content of a service's key file. */
export type ServiceKeys = Readonly<Record<string, unknown>>

/**
 * Builds the key files with which the services authenticate signatures, commands and restores. Existing secrets are kept, and the public
 * keys of the other services are derived from them.
 */
export const makeInstanceKeys = (
  drawing: KeyGenerationDeps,
  services: ReadonlyArray<Service>,
  kept: ReadonlyMap<Service, Secrets> = new Map(),
): ReadonlyMap<Service, ServiceKeys> => {
  const secrets = new Map<Service, Secrets>()
  for (const service of services) {
    const sibling = [...kept, ...secrets].find(([{ name }]) => name === service.name)?.[1]
    const before = kept.get(service)
    const isWhole = before !== undefined && !lacksSecrets(service, before)
    secrets.set(service, isWhole ? before : { ...drawSecrets(drawing, service, sibling), ...before })
  }
  const others = othersOf(secrets)
  const logsOf = ({ logFolders = [], beganWithoutLog = false }: Service) =>
    logFolders.length > 1 || beganWithoutLog ? { logs: logFolders } : {}
  return new Map(
    services.map((service) => [service, { ...secrets.get(service), ...service.knows(others), ...logsOf(service) }]),
  )
}
