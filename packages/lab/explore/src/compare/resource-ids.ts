import { type Changes, nameKey } from './changes.ts'
import type { Difference } from './differences.ts'

/** Names that differ only in their numbers are one series if there are this many. One bug then gives one finding, and not one for each. */
const SERIES_MIN = 4

/** The other characters have a meaning in a file of accepted findings, or in a terminal. */
export const escaped = (text: string): string =>
  text
    .normalize()
    .replaceAll(/[^\p{L}\p{M}\p{N}_./:#+=[\]()-]/gu, (character) =>
      Buffer.from(character).toString('hex').toUpperCase().replaceAll(/../g, '%$&'),
    )

const seriesOf = (name: string): string => name.replaceAll(/\d+/g, 'N')

/** The part of a finding's id that names a resource. `undefined`: its name is empty, or differs from run to run. */
export type ResourceId = (resource: Pick<Difference, 'kind' | 'name'>) => string | undefined

/** Derives the ids of resources from the names that every clean run has. */
export const resourceIds = (clean: ReadonlyArray<Changes>): ResourceId => {
  const [first = [], ...others] = clean.map(({ temporary, stretches }) => [
    ...temporary,
    ...stretches.flatMap(({ start, end }) => [...start.present, ...end.present, ...end.encrypted]),
  ])
  const otherNames = others.map((resources) => new Set(resources.map(nameKey)))
  const stable = new Set(first.map(nameKey).filter((key) => otherNames.every((names) => names.has(key))))
  const sizes = new Map<string, number>()
  for (const series of [...stable].map(seriesOf)) sizes.set(series, (sizes.get(series) ?? 0) + 1)
  return (difference) => {
    const { kind, name } = difference
    if (name === '' || !stable.has(nameKey(difference))) return undefined
    const own = (sizes.get(seriesOf(nameKey(difference))) ?? 0) >= SERIES_MIN ? seriesOf(name) : name
    return escaped(kind === 'HSM key' ? own.replace(/^(\w+) key (?:"(.*)"|without a label)$/su, '$1:$2') : own)
  }
}
