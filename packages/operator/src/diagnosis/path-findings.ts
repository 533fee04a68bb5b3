import { andList, type Evidence, type Finding, nodeOf } from './evidence.ts'

/** A probe between two services. `target` is `to` itself, or one of its HSMs. */
type Path = Readonly<{ from: string; to: string; target: string; isAnswered: boolean }>

const unique = (names: ReadonlyArray<string>): ReadonlyArray<string> => [...new Set(names)]

const pathsOf = ({ services, hsms }: Evidence): ReadonlyArray<Path> => {
  const owners = new Map<string, string | undefined>([
    ...services.map(({ name }) => [name, name] as const),
    ...hsms.map((hsm) => [hsm.hsmId, nodeOf(services, hsm)?.name] as const),
  ])
  return services.flatMap(({ name: from, observation }) =>
    (observation?.probes ?? []).flatMap(({ target, result }) => {
      const to = owners.get(target)
      return to === undefined || result === 'blocked' ? [] : [{ from, to, target, isAnswered: result === 'answered' }]
    }),
  )
}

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
): Finding => ({
  components,
  state,
  cause: { summary, text: `${summary}${detail}.` },
})

/** An end that several failed paths share is at fault alone. Of a single path, either end may be. */
const singlePathFindings = (failed: ReadonlyArray<Path>): ReadonlyArray<Finding> => {
  const callersOf = (target: string): ReadonlyArray<string> =>
    failed.filter((path) => path.target === target).map(({ from }) => from)
  const shared = unique(failed.map(({ target }) => target)).filter((target) => callersOf(target).length > 1)
  const rest = failed.filter(({ target }) => !shared.includes(target))
  return [
    ...shared.map((target) => finding([target], 'impaired', `${target} does not answer ${andList(callersOf(target))}`)),
    ...unique(rest.map(({ from }) => from)).map((from) => {
      const targets = rest.filter((path) => path.from === from).map(({ target }) => target)
      return finding(
        targets.length > 1 ? [from] : [from, ...targets],
        'impaired',
        `${from} gets no answer from ${andList(targets)}`,
      )
    }),
  ]
}

/**
 * Explains the unanswered probes between components that have no known problem. The explanation that blames the fewest components wins:
 * a minority that is cut off, then an HSM that answers no service, and only then single paths.
 */
export const pathFindings = (evidence: Evidence, isExplained: (name: string) => boolean): ReadonlyArray<Finding> => {
  const paths = pathsOf(evidence).filter(({ from, to, target }) => ![from, to, target].some(isExplained))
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
    ...silentHsms.map(({ hsmId, availabilityZone }) =>
      finding([hsmId], 'silent', `${hsmId} in ${availabilityZone} does not answer`, '. It is paused or cut off'),
    ),
    ...singlePathFindings(failed),
  ]
}

/** Finds the client proxies that the rules of the VPC keep away from every HSM. */
export const ruleFindings = ({ services }: Evidence): ReadonlyArray<Finding> =>
  services.flatMap(({ name, observation }) => {
    const ofHsms = (observation?.probes ?? []).filter(({ target }) => target !== 'controller')
    if (ofHsms.length === 0 || ofHsms.some(({ result }) => result !== 'blocked')) return []
    return [
      finding([name], 'impaired', `${name} may reach no HSM`, ': the security groups or routes of its VPC forbid that'),
    ]
  })
