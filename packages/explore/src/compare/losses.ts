/**
 * Decides what counts as data loss, with one rule for keys, objects, files and all other resources.
 *
 * Correct programs destroy things too: they replace, roll back and retry. A resource that a run has destroyed is lost only if its content
 * exists nowhere else, and one of these reasons holds:
 *
 * - `not-read`: the program tried to read it, and never succeeded. Whatever it wrote in its place cannot contain it.
 * - `kept`: a run without faults keeps it.
 * - `no-successor`: a run without faults puts something in its place, and this run has nothing there.
 *
 * The resource comes from the starting state, from the run itself, or from the other copy in a race, and each origin has its own evidence.
 * The loss is only "possible" if nothing shows that the data had a value. The user's check then decides.
 */

import type { Resource } from '@hsmlab/audit'
import type { ProgramCall } from '@hsmlab/protocol/local'
import { type Changes, countsBy, groupedBy, hasContent, identityKey, nameKey } from './changes.ts'
import { type Clean, createdByName, difference, type Difference, growthOf } from './differences.ts'
import { isDecryptedBy, isDownload, type Reads, readsOf } from './reads.ts'

export type RecordedRun = Readonly<{ changes: Changes; calls: ReadonlyArray<ProgramCall> }>

/** What the program does without faults. */
export type Reference = Readonly<{
  clean: Clean
  calls: ReadonlyArray<ProgramCall>
  /** A run that follows a clean run. */
  rerun: RecordedRun | undefined
  /** Whether the run had as much to do as the clean runs. */
  hasFixedWork: boolean
}>

type Losses = ReadonlyArray<Difference>

const loss = (
  resource: Resource,
  successor: Resource | undefined,
  reason: NonNullable<Difference['reason']>,
  whose = '',
): Difference => {
  const fate = `${whose}${successor === undefined ? 'is gone' : 'is replaced'}`
  const texts = {
    kept: fate,
    'not-read': `${fate}, although the program could not read it`,
    'no-successor': successor === undefined ? `${fate}, and has no successor` : 'is overwritten with an empty one',
  }
  const change = successor === undefined || reason === 'no-successor' ? 'lost' : 'replaced'
  return { ...difference(change, resource, texts[reason]), reason }
}

const namesOf = (resources: ReadonlyArray<Resource>): ReadonlySet<string> => new Set(resources.map(nameKey))
const distinct = (
  resources: ReadonlyArray<Resource>,
  key: typeof nameKey | typeof identityKey,
): ReadonlyArray<Resource> => [...new Map(resources.map((each) => [key(each), each])).values()]
const isEmpty = (resource: Resource | undefined): boolean => resource?.fields['size'] === 0

/** Whether the content of a destroyed resource still exists: it was empty, has moved, or is a part of its successor, as in a log. */
const survivesIn = (run: Changes): ((resource: Resource) => boolean) => {
  const contentKey = (each: Resource): string => `${hasContent(each) || each.kind} ${each.identity}`
  const [moved, successors] = [new Set(run.created.map(contentKey)), createdByName(run)]
  return (resource) => {
    if (isEmpty(resource) || moved.has(contentKey(resource))) return true
    const [{ bytes }, later] = [resource, successors.get(nameKey(resource))?.[0]?.bytes]
    return bytes !== undefined && later !== undefined && Buffer.compare(later.subarray(0, bytes.length), bytes) === 0
  }
}

/** The names that a run writes although they exist, as it does with a report or a status. */
const writtenAgainBy = ({ rerun }: Reference): ReadonlySet<string> => {
  const { removed = [], overwritten = [], rewritten = [] } = rerun?.changes ?? {}
  return namesOf([...removed, ...overwritten, ...rewritten])
}

/** Equal for names that differ only in a number, a date or a random id. */
const patternOf = (resource: Resource): string => nameKey(resource).replaceAll(/[\da-f-]*\d[\da-f-]*/gi, 'N')

/** Whether the clean runs show that a destroyed resource of the starting state was still needed. */
const valueIn = (
  run: Changes,
  { clean, calls, hasFixedWork }: Reference,
): ((resource: Resource, reason: Difference['reason']) => boolean) => {
  const worklists = countsBy(
    distinct(
      clean.flatMap(({ removed }) => removed),
      nameKey,
    ),
    ({ kind }) => kind,
  )
  const sealed = new Set(run.stretches.flatMap(({ start }) => start.encrypted.map(nameKey)))
  const written = clean.flatMap(({ created, rewritten }) => [...created, ...rewritten])
  const [patterns, contents] = [new Set(written.map(patternOf)), new Set(written.map(({ identity }) => identity))]
  const downloads = new Set(calls.filter(isDownload).map(({ object }) => object))
  return (resource, reason) => {
    const { kind, name, identity } = resource
    // A program that works through a list gets further with more requests.
    if (reason === 'kept') return hasFixedWork || worklists(kind) <= (name === '' ? 0 : 1)
    if (!hasContent(resource) || downloads.has(name) || isDecryptedBy(calls, resource)) return true
    // What is missing may be a mere report, and no successor. hsmlab does not see the reads of a file, which may be mere output.
    return (
      (patterns.has(patternOf(resource)) || contents.has(identity)) &&
      (kind !== 'file' || sealed.has(nameKey(resource)))
    )
  }
}

const ofStartingState = (run: Changes, reads: Reads, reference: Reference): Losses => {
  const { clean, hasFixedWork } = reference
  // Several tests of a suite may each remove the same resource.
  const removals = countsBy(run.removed, identityKey)
  const usual = clean.map((changes) => ({
    removals: countsBy([...changes.removed, ...changes.rewritten], identityKey),
    successors: groupedBy([...changes.created, ...changes.rewritten], nameKey),
    growth: growthOf(changes),
  }))
  const [successors, growth, survives] = [createdByName(run), growthOf(run), survivesIn(run)]
  const reasonOf = (resource: Resource, successor: Resource | undefined): Difference['reason'] => {
    const [key, { kind }] = [identityKey(resource), resource]
    if (usual.every((each) => each.removals(key) < removals(key))) return 'kept'
    const expected = usual.map((each) => each.successors.get(nameKey(resource))?.[0])
    if (successor !== undefined && expected.some((each) => each?.identity === successor.identity)) return undefined
    if (reads.isDestroyedUnread(resource)) return 'not-read'
    const isExpected = resource.name !== '' && expected.every((each) => each !== undefined && !isEmpty(each))
    if (successor !== undefined) return isExpected && isEmpty(successor) ? 'no-successor' : undefined
    const isTooEarly = hasFixedWork && growth(kind) < Math.min(0, ...usual.map((each) => each.growth(kind)))
    return isExpected || isTooEarly ? 'no-successor' : undefined
  }
  const hasValue = valueIn(run, reference)
  return distinct(run.removed, identityKey).flatMap((resource) => {
    const successor = successors.get(nameKey(resource))?.[0]
    const reason = survives(resource) ? undefined : reasonOf(resource, successor)
    return reason === undefined
      ? []
      : {
          ...loss(resource, successor, reason),
          isPossible: !reads.isDestroyedUnread(resource) && !hasValue(resource, reason),
        }
  })
}

const ofRunItself = (run: Changes, reads: Reads, reference: Reference): Losses => {
  const { clean, hasFixedWork } = reference
  const countsOf = ({ dropped, created, overwritten }: Changes) => ({
    dropped: countsBy(dropped, nameKey),
    created: countsBy(created, nameKey),
    overwritten: countsBy(overwritten, nameKey),
    ofKind: countsBy(overwritten, ({ kind }) => kind),
  })
  const [own, usual, writtenAgain] = [countsOf(run), clean.map(countsOf), writtenAgainBy(reference)]
  const overwritten = distinct(run.overwritten, nameKey).flatMap((resource) => {
    const [key, { kind }] = [nameKey(resource), resource]
    const isExtra = usual.every(
      (each) => own.overwritten(key) > each.overwritten(key) && own.ofKind(kind) > each.ofKind(kind),
    )
    // A program that writes, verifies, and then repeats both has replaced only its own attempt.
    const isRetry = (isExtra || !hasFixedWork) && reads.isReadLast(resource)
    if (reads.isOwnOverwrittenUnread(resource) && !isRetry) return loss(resource, resource, 'not-read')
    const isKept = isExtra && hasFixedWork && !writtenAgain.has(key) && reads.followsFailedRead(resource)
    return isKept ? loss(resource, resource, 'kept', 'is created, and then it ') : []
  })
  const lacksSuccessor = (key: string): boolean =>
    !writtenAgain.has(key) &&
    usual.every(
      (each) =>
        each.overwritten(key) > 0 && own.dropped(key) > each.dropped(key) && own.created(key) < each.created(key),
    )
  const dropped = distinct(run.dropped, nameKey).filter((each) => lacksSuccessor(nameKey(each)))
  return [...overwritten, ...dropped.map((each) => loss(each, undefined, 'no-successor'))]
}

/** Each copy may store a valid result. The loss is certain for a key: one in a key store, or a stored one that a later run decrypts. */
const ofOtherCopy = (run: Changes, reads: Reads, reference: Reference, ofCopy: ReadonlyArray<Resource>): Losses => {
  const { clean, rerun } = reference
  const [successors, survives, writtenAgain] = [createdByName(run), survivesIn(run), writtenAgainBy(reference)]
  const usual = namesOf(clean.flatMap(({ created }) => created))
  // Resources with random names can be compared only by their kind.
  const passingKinds = new Set(
    [...(rerun?.changes.removed ?? []), ...clean.flatMap(({ temporary }) => temporary)].map(({ kind }) => kind),
  )
  const later = groupedBy(rerun?.changes.stretches.flatMap(({ start }) => start.present) ?? [], nameKey)
  return ofCopy
    .filter((each) => !survives(each))
    .flatMap((resource) => {
      const key = nameKey(resource)
      const isKept = usual.has(key) ? !writtenAgain.has(key) : !passingKinds.has(resource.kind)
      if (!isKept && !reads.isWrittenFromOldRead(resource)) return []
      const isKey =
        !hasContent(resource) || (later.get(key) ?? []).some((each) => isDecryptedBy(rerun?.calls ?? [], each))
      return {
        ...loss(resource, successors.get(key)?.[0], 'kept', 'of the second copy '),
        isPossible: !(isKept && isKey),
      }
    })
}

/** The resources that a run has lost, each named once. `ofCopy`: what the second copy of a race created while the first was held. */
export const lossesOf = (
  { changes, calls }: RecordedRun,
  ofCopy: ReadonlyArray<Resource>,
  reference: Reference,
): Losses => {
  const reads = readsOf(calls, changes)
  const all = [
    ...ofOtherCopy(changes, reads, reference, ofCopy),
    ...ofStartingState(changes, reads, reference),
    ...ofRunItself(changes, reads, reference),
  ]
  return [...groupedBy(all, nameKey).values()].flatMap(
    (alike) => alike.find(({ isPossible }) => isPossible !== true) ?? alike.slice(0, 1),
  )
}
