import type { Service } from '@hsmlab/aws-front'

/** An API may have two owners: EC2's networks are the controller's, and its volumes are here. Later rows replace earlier ones. */
export const merged = (services: ReadonlyArray<Service>): ReadonlyArray<Service> => {
  const byId = new Map<string, Service>()
  for (const service of services) {
    const { serviceId } = service.model
    byId.set(serviceId, { ...service, rows: { ...byId.get(serviceId)?.rows, ...service.rows } })
  }
  return [...byId.values()]
}
