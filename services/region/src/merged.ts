import type { Service } from '@hsmlab/aws-front'

/**
 * Merges services that implement the same API, such as the controller's EC2 networks and the Region's EC2 volumes. Later rows replace
 * earlier rows.
 */
export const mergeServices = (services: ReadonlyArray<Service>): ReadonlyArray<Service> => {
  const byId = new Map<string, Service>()
  for (const service of services) {
    const { serviceId } = service.model
    byId.set(serviceId, { ...service, rows: { ...byId.get(serviceId)?.rows, ...service.rows } })
  }
  return [...byId.values()]
}
