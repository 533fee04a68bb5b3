import * as E from 'fp-ts/lib/Either.js'
import { listShippedScenarios, openScenario, TOPICS } from '@hsmlab/scenario'
import { markdownOf, markdownTable } from '../markdown.ts'

const orThrow = <A>(result: E.Either<Readonly<{ message: string }>, A>): A => {
  if (E.isLeft(result)) throw new Error(result.left.message)
  return result.right
}

const NEEDS = { server: 'a server', configure: 'a client with configured addresses, or a KMS key store' }

const SHIPPED = await Promise.all(
  orThrow(await listShippedScenarios()).map(async ({ name, file, topic, isFresh }) => {
    const { description = '', incident, requires } = orThrow(await openScenario(file)).scenario
    const needs = [
      ...(incident?.needs === undefined ? [] : [NEEDS[incident.needs]]),
      ...(requires === undefined ? [] : ['NATS servers']),
      ...(isFresh && requires === undefined ? ['`--fresh`'] : []),
    ]
    const source = incident === undefined ? '' : ` [Source](${incident.source}).`
    const link = `[\`${name}\`](../../chaos/${name}.yaml)`
    return { topic, row: [link, markdownOf(description.trim()) + source, needs.join(', ')] }
  }),
)

export default (): string =>
  [
    '# Shipped scenarios',
    '`hsmlab chaos run NAME` [runs a scenario](../chaos/scenarios.md), and `hsmlab chaos run incidents` [runs all incidents](../chaos/incidents.md).',
    ...TOPICS.flatMap((topic) => [
      `## ${topic}`,
      markdownTable(
        ['Scenario', 'What happens', 'Needs'],
        SHIPPED.filter((each) => each.topic === topic).map(({ row }) => row),
      ),
    ]),
  ].join('\n\n')
