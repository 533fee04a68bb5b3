import { AvailabilityZoneCodec } from '@hsmlab/domain'
import { type Part, titleOf } from '../services/service.ts'
import type { Roster } from '../link/roster.ts'
import { partsIn } from '../services/index.ts'

/** One process of the product. Further client proxies share a part, and have titles of their own. */
export type Member = Readonly<{ part: Part; title: string; isElsewhere: boolean }>

/** The part that runs under a title, among `parts`: `client-proxy-2` is a client proxy. */
export const partAmong = (parts: ReadonlyArray<Part>, title: string): Part | undefined =>
  parts.find((part) => titleOf(part) === (part.isClient === true ? title.replace(/-\d+$/, '') : title))

/** The same on a host that knows nothing but the title. */
export const partTitled = (title: string): Part | undefined =>
  partAmong(partsIn([title.replace(/^hsm-node-/, '')].filter(AvailabilityZoneCodec.is)), title)

export const membersOf = (parts: ReadonlyArray<Part>, { joined }: Roster): ReadonlyArray<Member> =>
  [...new Set([...parts.map(titleOf), ...joined.map(({ title }) => title)])].flatMap((title) => {
    const part = partAmong(parts, title)
    return part === undefined ? [] : [{ part, title, isElsewhere: joined.some((each) => each.title === title) }]
  })

/** The word for a member in commands: `us-east-1a`, `audit`, `proxy`, `proxy-2`. */
export const wordOf = ({ part, title }: Member): string =>
  part.zone ?? title.replace(part.name, part.place ?? part.name)

/** The member that a person means, by its word or its title. */
export const memberNamed = (members: ReadonlyArray<Member>, word: string): Member | undefined =>
  members.find((member) => wordOf(member) === word || member.title === word)
