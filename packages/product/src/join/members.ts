import { AvailabilityZoneCodec } from '@hsmlab/domain'
import { type Service, titleOf } from '../services/service.ts'
import type { Roster } from '../link/roster.ts'
import { servicesIn } from '../services/index.ts'

/** One process of the product. Further client proxies share a part, and have titles of their own. */
export type Member = Readonly<{ service: Service; title: string; isElsewhere: boolean }>

/** The part that runs under a title, among `services`: `client-proxy-2` is a client proxy. */
export const serviceAmong = (services: ReadonlyArray<Service>, title: string): Service | undefined =>
  services.find((service) => titleOf(service) === (service.isClient === true ? title.replace(/-\d+$/, '') : title))

/** The same on a host that knows nothing but the title. */
export const serviceTitled = (title: string): Service | undefined =>
  serviceAmong(servicesIn([title.replace(/^hsm-node-/, '')].filter(AvailabilityZoneCodec.is)), title)

export const membersOf = (services: ReadonlyArray<Service>, { joined }: Roster): ReadonlyArray<Member> =>
  [...new Set([...services.map(titleOf), ...joined.map(({ title }) => title)])].flatMap((title) => {
    const service = serviceAmong(services, title)
    return service === undefined ? [] : [{ service, title, isElsewhere: joined.some((each) => each.title === title) }]
  })

/** The word for a member in commands: `us-east-1a`, `audit`, `proxy`, `proxy-2`. */
export const shortNameOf = ({ service, title }: Member): string =>
  service.zone ?? title.replace(service.name, service.place ?? service.name)

/** The member that a person means, by its word or its title. */
export const memberNamed = (members: ReadonlyArray<Member>, typedName: string): Member | undefined =>
  members.find((member) => shortNameOf(member) === typedName || member.title === typedName)
