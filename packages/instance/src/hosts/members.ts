import { AvailabilityZoneCodec } from '@hsmlab/domain'
import { type Service, titleOf } from '../services/service.ts'
import type { Roster } from '../link/roster.ts'
import { servicesIn } from '../services/index.ts'

/** One process of an instance. All client proxies share one `service`, but each has its own title. */
export type Member = Readonly<{ service: Service; title: string; isElsewhere: boolean }>

/** Finds the service for a title: `client-proxy-2` is a client proxy. */
export const serviceAmong = (services: ReadonlyArray<Service>, title: string): Service | undefined =>
  services.find((service) => titleOf(service) === (service.isClient === true ? title.replace(/-\d+$/, '') : title))

/** Like `serviceAmong`, for a host that has no list of services. */
export const serviceTitled = (title: string): Service | undefined =>
  serviceAmong(servicesIn([title.replace(/^hsm-node-/, '')].filter(AvailabilityZoneCodec.is)), title)

export const membersOf = (services: ReadonlyArray<Service>, { joined }: Roster): ReadonlyArray<Member> =>
  [...new Set([...services.map(titleOf), ...joined.map(({ title }) => title)])].flatMap((title) => {
    const service = serviceAmong(services, title)
    return service === undefined ? [] : [{ service, title, isElsewhere: joined.some((each) => each.title === title) }]
  })

/** Commands also accept a member's short name: `us-east-1a`, `audit`, `proxy`, `proxy-2`. */
const shortNameOf = ({ service, title }: Member): string =>
  service.zone ?? title.replace(service.name, service.place ?? service.name)

/** Finds a member by its short name or its title. */
export const memberNamed = (members: ReadonlyArray<Member>, typedName: string): Member | undefined =>
  members.find((member) => shortNameOf(member) === typedName || member.title === typedName)
