import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { type AuditReader, serviceAway } from '@hsmlab/operator-api'
import { switchedControllerSide } from '@hsmlab/region'
import type { Neighbours, OpenService } from '../services/open-service.ts'

type Provided = 'auditReader' | 'controllerSide'

/** The services that the region calls in its own process. `live` leaves out the killed ones of `all`. */
export const localNeighbours = (
  all: () => ReadonlyArray<OpenService>,
  live: () => ReadonlyArray<OpenService>,
): Neighbours => {
  const provided = <Name extends Provided>(name: Name, among = live): OpenService[Name] | undefined =>
    among().find((service) => service[name] !== undefined)?.[name]
  const away = E.left(serviceAway('audit-sink'))
  const audit: AuditReader = {
    read: async (range, visit) => provided('auditReader')?.read(range, visit) ?? away,
    streams: async () => provided('auditReader')?.streams() ?? away,
  }
  return {
    audit: () => audit,
    controllerSide: () => {
      const first = provided('controllerSide', all)
      invariant(first !== undefined, 'a service is opened before its callers')
      return switchedControllerSide(first, () => provided('controllerSide'))
    },
  }
}
