import type { Resource } from '@hsmlab/audit'
import { type Changes, identityKey, nameKey, patternOf } from './changes.ts'

/**
 * Compares the changes of a run with those of several clean runs. Whatever differs between the clean runs, such as a random name or a
 * signature, is ignored.
 */

/** `kept`: the clean run removes the resource. `text`: for example `secret key "master" is gone`. */
export type Difference = Readonly<{
  change: 'lost' | 'replaced' | 'changed' | 'unreadable' | 'missing' | 'kept' | 'extra'
  kind: Resource['kind']
  /** The name of the resource. It is empty if there is none. */
  name: string
  text: string
  /** For a loss: why the run should not have destroyed the resource. */
  reason?: 'not-read' | 'kept' | 'no-successor'
  /** For a loss: hsmlab cannot know whether the data had a value. */
  isPossible?: boolean
}>

export type Clean = ReadonlyArray<Changes>

/** DER signatures vary by a few bytes, so two clean runs may agree on a size by chance. */
export const SIZE_TOLERANCE = 8
/** These fields are compared, but their values would only confuse a message. */
const OPAQUE_FIELDS = ['content', 'policy']

export const difference = (
  change: Difference['change'],
  { kind, name, title }: Pick<Resource, 'kind' | 'name' | 'title'>,
  text: string,
): Difference => ({
  change,
  kind,
  name,
  text: `${title} ${text}`,
})

const ofKind = (resources: ReadonlyArray<Resource>, kind: Resource['kind']): ReadonlyArray<Resource> =>
  resources.filter((each) => each.kind === kind)

/** By how many resources of each kind a run grew the state. */
const growthOf = ({ created, removed }: Changes): ((kind: Resource['kind']) => number) => {
  const [more, fewer] = [Map.groupBy(created, ({ kind }) => kind), Map.groupBy(removed, ({ kind }) => kind)]
  return (kind) => (more.get(kind)?.length ?? 0) - (fewer.get(kind)?.length ?? 0)
}

export const createdByName = ({ created }: Changes): ReadonlyMap<string, ReadonlyArray<Resource>> =>
  Map.groupBy(created, nameKey)

const fieldDifferences = (actual: Resource, expected: ReadonlyArray<Resource>): ReadonlyArray<Difference> => {
  const [{ fields } = actual] = expected
  const textOf = (value: unknown): string => JSON.stringify(value) ?? 'none'
  const texts = Object.keys({ ...fields, ...actual.fields }).flatMap((name) => {
    const [wanted, found] = [textOf(fields[name]), textOf(actual.fields[name])]
    if (wanted === found || expected.some((each) => textOf(each.fields[name]) !== wanted)) return []
    if (name === 'size' && found !== '0' && Math.abs(Number(found) - Number(wanted)) <= SIZE_TOLERANCE) return []
    return OPAQUE_FIELDS.includes(name) ? `a different ${name}` : `${name} ${found} instead of ${wanted}`
  })
  return texts.length === 0 ? [] : [difference('changed', actual, `has ${texts.join(' and ')}`)]
}

/** The fields that every clean run changes, and that the run leaves as they were. */
const unchangedFields = (
  before: Resource,
  actual: Resource,
  expected: ReadonlyArray<Resource>,
): ReadonlyArray<Difference> => {
  const valueOf = ({ fields }: Resource, name: string): string | undefined => JSON.stringify(fields[name])
  const names = Object.keys(before.fields).filter(
    (name) =>
      valueOf(actual, name) === valueOf(before, name) &&
      expected.every((each) => valueOf(each, name) !== valueOf(before, name)),
  )
  return names.length === 0 ? [] : [difference('changed', actual, `keeps its old ${names.join(' and ')}`)]
}

const changedOf = (run: Changes, clean: Clean): ReadonlyArray<Difference> => {
  const all = [run, ...clean]
  const removed = new Set(all.flatMap((changes) => changes.removed.map(identityKey)))
  const afters = all.map(({ modified }) => new Map(modified.map(({ before, after }) => [identityKey(before), after])))
  const befores = new Map(all.flatMap(({ modified }) => modified.map(({ before }) => [identityKey(before), before])))
  const kept = [...befores].flatMap(([key, before]) => {
    const [actual = before, ...expected] = afters.map((byIdentity) => byIdentity.get(key) ?? before)
    if (removed.has(key)) return []
    const unchanged = unchangedFields(before, actual, expected)
    return unchanged.length > 0 ? unchanged : fieldDifferences(actual, expected)
  })
  const cleanCreated = clean.map((each) => Map.groupBy([...each.created, ...each.rewritten], nameKey))
  const cleanSeries = clean.map((each) => Map.groupBy(each.created, patternOf))
  const created = [...createdByName(run)].flatMap(([key, [actual, second]]) => {
    const expected = cleanCreated.map((byName) => byName.get(key) ?? [])
    const isUnique = second === undefined && expected.every(({ length }) => length === 1)
    if (actual === undefined) return []
    if (isUnique) return fieldDifferences(actual, expected.flat())
    // Resources with a date or a random id in their name differ in much else, but not in being empty.
    const isFilled = (alike: ReadonlyArray<Resource> | undefined): boolean =>
      alike?.every(({ fields }) => fields['size'] !== 0) === true
    return !isFilled([actual]) && cleanSeries.every((series) => isFilled(series.get(patternOf(actual))))
      ? difference('changed', actual, 'is empty')
      : []
  })
  return [...kept, ...created]
}

const missingOf = (run: Changes, clean: Clean): ReadonlyArray<Difference> => {
  const [created, cleanCreated] = [createdByName(run), clean.map(createdByName)]
  const named = [...(cleanCreated[0] ?? [])].flatMap(([key, resources]) => {
    const wanted = Math.min(...cleanCreated.map((byName) => byName.get(key)?.length ?? 0))
    return resources.slice(created.get(key)?.length ?? 0, wanted)
  })
  const kinds = new Set(clean[0]?.created.map(({ kind }) => kind))
  const unnamed = [...kinds].flatMap((kind): ReadonlyArray<Difference> => {
    const wanted = Math.min(...clean.map((changes) => ofKind(changes.created, kind).length))
    const found = ofKind(run.created, kind).length
    if (found >= wanted || ofKind(named, kind).length > 0) return []
    return [
      {
        change: 'missing',
        kind,
        name: '',
        text:
          wanted - found === 1 ? `a new ${kind} is missing` : `${wanted - found} new resources are missing (${kind})`,
      },
    ]
  })
  const replaced = new Set(clean[0]?.removed.map(nameKey))
  const textOf = (resource: Resource): string => (replaced.has(nameKey(resource)) ? 'is not replaced' : 'is missing')
  return [...named.map((resource) => difference('missing', resource, textOf(resource))), ...unnamed]
}

const keptOf = (run: Changes, clean: Clean): ReadonlyArray<Difference> => {
  const [removed, ...cleanRemoved] = [run, ...clean].map((changes) => new Set(changes.removed.map(identityKey)))
  const [created, replaced] = [createdByName(run), new Set(clean[0]?.created.map(nameKey))]
  return (clean[0]?.removed ?? [])
    .filter(
      (resource) =>
        !removed?.has(identityKey(resource)) && cleanRemoved.every((keys) => keys.has(identityKey(resource))),
    )
    .filter((resource) => !replaced.has(nameKey(resource)) || created.has(nameKey(resource)))
    .map((resource) => difference('kept', resource, 'is not removed'))
}

/** Logs and caches differ after every fault, so files are examined only for loss. */
const isWork = ({ kind }: Pick<Resource, 'kind'>): boolean => kind !== 'file'

/** Changes of the clean runs that the run did not make, or made differently. */
export const undoneWorkOf = (run: Changes, clean: Clean): ReadonlyArray<Difference> =>
  [...missingOf(run, clean), ...keptOf(run, clean), ...changedOf(run, clean)].filter(isWork)

/** Resources that the run created beyond those of any clean run. */
export const extrasOf = (run: Changes, clean: Clean): ReadonlyArray<Difference> => {
  const [growth, cleanGrowths] = [growthOf(run), clean.map(growthOf)]
  const cleanCreated = clean.map(createdByName)
  const cleanTitles = new Set(clean.flatMap(({ created }) => created.map(({ title }) => title)))
  const surplus = [...createdByName(run)].flatMap(([key, resources]) =>
    resources
      .toSorted((a, b) => Number(cleanTitles.has(b.title)) - Number(cleanTitles.has(a.title)))
      .slice(Math.max(...cleanCreated.map((byName) => byName.get(key)?.length ?? 0))),
  )
  return [...new Set(surplus.filter(isWork).map(({ kind }) => kind))].flatMap((kind) => {
    const count = growth(kind) - Math.max(...cleanGrowths.map((cleanGrowth) => cleanGrowth(kind)))
    const extras = count > 0 ? ofKind(surplus, kind).slice(0, count) : []
    return extras.map(({ name, title }): Difference => ({ change: 'extra', kind, name, text: `an extra ${title}` }))
  })
}
