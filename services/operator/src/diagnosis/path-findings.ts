import { andList } from '@hsmlab/base'
import { type Evidence, type Finding, nodeOf } from './evidence.ts'
import { orLossyLink } from './nats-findings.ts'

/** A probe between two services. `target` is `to` itself, or one of its HSMs. `servers`: the NATS servers that it passes. */
type Path = Readonly<{ from: string; to: string; target: string; isAnswered: boolean; servers: ReadonlyArray<string> }>

const unique = (names: ReadonlyArray<string>): ReadonlyArray<string> => [...new Set(names)]

const pathsOf = ({ services, hsms }: Evidence, isWorking: (server: string) => boolean): ReadonlyArray<Path> => {
  const owners = new Map<string, string | undefined>([
    ...services.map(({ name }) => [name, name] as const),
    ...hsms.map((hsm) => [hsm.hsmId, nodeOf(services, hsm)?.name] as const),
  ])
  // Both ends use the server of the receiver's zone if they can, and otherwise their first server.
  const serversBetween = (from: string, to: string): ReadonlyArray<string> => {
    const ends = [from, to].map((end) => services.find(({ name }) => name === end))
    return ends.flatMap((end) => {
      const usable = (end?.observation?.nats ?? []).filter(({ server }) => isWorking(server))
      return (usable.find(({ zone }) => zone !== undefined && zone === ends[1]?.zone) ?? usable[0])?.server ?? []
    })
  }
  return services.flatMap(({ name: from, observation }) =>
    (observation?.probes ?? []).flatMap(({ target, result }) => {
      const to = owners.get(target)
      if (to === undefined || result === 'blocked') return []
      return [{ from, to, target, isAnswered: result === 'answered', servers: serversBetween(from, to) }]
    }),
  )
}

/** The NATS servers that all these paths pass. Packet loss at any of them could explain the failure of the paths. */
const sharedServers = (paths: ReadonlyArray<Path>): ReadonlyArray<string> =>
  unique(paths.flatMap(({ servers }) => servers))
    .filter((server) => paths.every(({ servers }) => servers.includes(server)))
    .toSorted()

/** The groups of services that reach each other, directly or through others. The largest is first. */
const partitionsOf = (paths: ReadonlyArray<Path>): ReadonlyArray<ReadonlyArray<string>> => {
  let groups = unique(paths.flatMap(({ from, to }) => [from, to])).map((name) => [name])
  for (const { from, to } of paths.filter(({ isAnswered }) => isAnswered)) {
    const joined = groups.filter((group) => group.includes(from) || group.includes(to))
    groups = [joined.flat().sort(), ...groups.filter((group) => !joined.includes(group))]
  }
  return groups.sort((a, b) => b.length - a.length)
}

const finding = (
  components: ReadonlyArray<string>,
  state: Finding['state'],
  summary: string,
  detail = '',
  suspects: ReadonlyArray<string> = [],
): Finding => ({
  components: [...components, ...suspects],
  state,
  cause: { kind: 'path', summary, text: `${summary}${detail}.${orLossyLink(suspects)}` },
})

/** An end that several failed paths share is at fault, and the other ends are not. Of a single path, either end may be. */
const singlePathFindings = (failed: ReadonlyArray<Path>): ReadonlyArray<Finding> => {
  const pathsTo = (target: string): ReadonlyArray<Path> => failed.filter((path) => path.target === target)
  const shared = unique(failed.map(({ target }) => target)).filter((target) => pathsTo(target).length > 1)
  const rest = failed.filter(({ target }) => !shared.includes(target))
  return [
    ...shared.map((target) => {
      const summary = `${target} does not answer ${andList(pathsTo(target).map(({ from }) => from))}`
      return finding([target], 'impaired', summary, '', sharedServers(pathsTo(target)))
    }),
    ...unique(rest.map(({ from }) => from)).map((from) => {
      const own = rest.filter((path) => path.from === from)
      const targets = own.map(({ target }) => target)
      const summary = `${from} gets no answer from ${andList(targets)}`
      return finding(targets.length > 1 ? [from] : [from, ...targets], 'impaired', summary, '', sharedServers(own))
    }),
  ]
}

/**
 * Explains the unanswered probes between components that have no known problem. The explanation that blames the fewest components wins:
 * a minority that is cut off, then an HSM that answers no service, and only then single paths.
 */
export const pathFindings = (
  evidence: Evidence,
  isExplained: (name: string) => boolean,
  isWorking: (server: string) => boolean,
): ReadonlyArray<Finding> => {
  const paths = pathsOf(evidence, isWorking).filter(({ from, to, target }) => ![from, to, target].some(isExplained))
  const [largest = [], ...others] = partitionsOf(paths)
  const missesLargest = (group: ReadonlyArray<string>): boolean =>
    paths.some(({ from, to }) => [group, largest].every((each) => each.includes(from) || each.includes(to)))
  const minorities = others.filter((group) => group.length < largest.length && missesLargest(group))
  const rest = paths.filter(({ from, to }) => !minorities.some((group) => group.includes(from) || group.includes(to)))
  const silentHsms = evidence.hsms.filter(({ hsmId }) => {
    const own = rest.filter(({ target }) => target === hsmId)
    return own.length > 1 && own.every(({ isAnswered }) => !isAnswered)
  })
  const failed = rest.filter(
    ({ isAnswered, target }) => !isAnswered && !silentHsms.some(({ hsmId }) => hsmId === target),
  )
  return [
    ...minorities.map((group) =>
      finding(
        group,
        'cut-off',
        `${andList(group)} ${group.length > 1 ? 'are' : 'is'} cut off`,
        ' from the other services: probes got no answer within a second',
      ),
    ),
    ...silentHsms.map(({ hsmId, availabilityZone }) => {
      const own = rest.filter(({ target }) => target === hsmId)
      // The probes of the HSM's node pass the same server.
      const isNodeReached = rest.some(({ to, isAnswered }) => isAnswered && to === own[0]?.to)
      const summary = `${hsmId} in ${availabilityZone} does not answer`
      return finding([hsmId], 'silent', summary, '. It is paused or cut off', isNodeReached ? [] : sharedServers(own))
    }),
    ...singlePathFindings(failed),
  ]
}

/** Finds the client proxies that the rules of the VPC keep away from every HSM. */
export const ruleFindings = ({ services }: Evidence): ReadonlyArray<Finding> =>
  services.flatMap(({ name, observation }) => {
    const ofHsms = (observation?.probes ?? []).filter(({ target }) => target !== 'controller')
    if (ofHsms.length === 0 || ofHsms.some(({ result }) => result !== 'blocked')) return []
    const summary = `${name} may reach no HSM`
    const cause = { summary, text: `${summary}: the security groups or routes of its VPC forbid that.` }
    return [{ components: [name], state: 'impaired', cause }]
  })
