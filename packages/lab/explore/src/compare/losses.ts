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
 *
 * These rules prefer a missed bug to a false report, because users switch off a check that fails correct programs.
 */

import type { Resource } from '@hsmlab/audit'
import type { ProgramCall } from '@hsmlab/operator-api'
import { type Changes, changesOf, countsBy, hasContent, identityKey, nameKey, patternOf } from './changes.ts'
import { type Clean, createdByName, difference, type Difference, SIZE_TOLERANCE } from './differences.ts'
import { decryptedIn, isDownload, type Reads, readsInStretch, readsOf } from './reads.ts'

export type RecordedRun = Readonly<{ changes: Changes; calls: ReadonlyArray<ProgramCall> }>

/** What the program does without faults. */
export type Reference = Readonly<{
  clean: Clean
  calls: ReadonlyArray<ProgramCall>
  /** A run that follows a clean run. */
  rerun: RecordedRun | undefined
  /** Whether the run had as much to do as the clean runs. */
  hasFixedWork: boolean
  /** The clean runs came before the run, and did not start from its state. */
  isSteadyState?: boolean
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
    'no-successor':
      successor === undefined ? `${fate}, and nothing has replaced it` : 'is overwritten with an empty one',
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

type Reason = Readonly<{ reason: NonNullable<Difference['reason']>; isPossible: boolean }>

const growthBy = ({ created, removed }: Changes, key: (each: Resource) => string): ((resource: Resource) => number) => {
  const [more, fewer] = [countsBy(created, key), countsBy(removed, key)]
  return (resource) => more(key(resource)) - fewer(key(resource))
}

/** Whether a clean run downloads or decrypts a resource. */
const readBy = ({ calls }: Reference): ((resource: Resource) => boolean) => {
  const downloads = new Set(calls.filter(isDownload).map(({ object }) => object))
  return (resource) => downloads.has(resource.name) || decryptedIn(calls, resource).length > 0
}

/** Whether a resource is known to have a value: a clean run reads it, or it holds a KMS ciphertext. */
const neededIn = (run: Changes, reference: Reference): ((resource: Resource) => boolean) => {
  const [sealed, isRead] = [
    new Set(run.stretches.flatMap(({ start }) => start.encrypted.map(nameKey))),
    readBy(reference),
  ]
  return (resource) => sealed.has(nameKey(resource)) || isRead(resource)
}

/** For a resource that the clean runs keep. */
const keptRule = (run: Changes, reads: Reads, reference: Reference) => {
  const { clean, calls, hasFixedWork, isSteadyState = false } = reference
  const worklists = countsBy(
    distinct(
      clean.flatMap(({ removed }) => removed),
      nameKey,
    ),
    ({ kind }) => kind,
  )
  const [series, growth] = [new Set(clean.flatMap(({ created }) => created.map(patternOf))), growthBy(run, patternOf)]
  const isNeeded = neededIn(run, reference)
  /** A program that has read something may have updated it, as it does with a count of failures. hsmlab does not see the reads of a file. */
  const mayBeUpdated = (resource: Resource, successor: Resource): boolean => {
    const ciphertexts = decryptedIn(calls, resource)
    if (ciphertexts.length > 0)
      return decryptedIn(calls, successor).filter((each) => ciphertexts.includes(each)).length === ciphertexts.length
    return !isEmpty(successor) && (resource.kind === 'file' ? !isNeeded(resource) : reads.isDownloadedFirst(resource))
  }
  return (resource: Resource, successor: Resource | undefined): Reason | undefined => {
    if (reads.isDestroyedUnread(resource)) return { reason: 'kept', isPossible: false }
    // A program that keeps its newest backups removes the oldest one only after some runs.
    if (isSteadyState && successor === undefined && series.has(patternOf(resource)) && growth(resource) >= 0)
      return undefined
    // A program that works through a list gets further with more requests.
    const mayBeNext = !hasFixedWork && worklists(resource.kind) > (resource.name === '' ? 0 : 1)
    return { reason: 'kept', isPossible: mayBeNext || (successor !== undefined && mayBeUpdated(resource, successor)) }
  }
}

/** For a resource whose successor has another name: one with its content, the next one of its series, or any other that is missing. */
const heirRule = (run: Changes, reference: Reference) => {
  const { clean } = reference
  const shrinks = (key: (each: Resource) => string): ((resource: Resource) => boolean) => {
    const [own, usual] = [growthBy(run, key), clean.map((changes) => growthBy(changes, key))]
    return (resource) => own(resource) < Math.min(0, ...usual.map((growth) => growth(resource)))
  }
  const contents = clean.map(({ created }) => new Set(created.map(({ identity }) => identity)))
  const [own, writtenAgain, isRead] = [namesOf(run.created), writtenAgainBy(reference), readBy(reference)]
  const isStatus = (each: Resource): boolean => own.has(nameKey(each)) && writtenAgain.has(nameKey(each))
  const [inSeries, inKind] = [shrinks(patternOf), shrinks((each) => (isStatus(each) ? '' : each.kind))]
  const inContents = shrinks((each) => String(hasContent(each) && !isStatus(each)))
  return (resource: Resource): Reason | undefined => {
    if (contents.every((identities) => identities.has(resource.identity)) || inSeries(resource))
      return { reason: 'no-successor', isPossible: false }
    const isMissing = inKind(resource) || (resource.kind === 'file' && inContents(resource))
    // What is missing may be a mere report.
    return isMissing ? { reason: 'no-successor', isPossible: hasContent(resource) && !isRead(resource) } : undefined
  }
}

const ofStartingState = (run: Changes, reads: Reads, reference: Reference): Losses => {
  const { clean, calls, hasFixedWork } = reference
  // Several tests of a suite may each remove the same resource.
  const removals = countsBy(run.removed, identityKey)
  const usual = clean.map(({ removed, created, rewritten }) => ({
    removals: countsBy([...removed, ...rewritten], identityKey),
    successors: Map.groupBy([...created, ...rewritten], nameKey),
  }))
  const [ifKept, ofHeir, isNeeded] = [
    keptRule(run, reads, reference),
    heirRule(run, reference),
    neededIn(run, reference),
  ]
  const cleanReads = readsInStretch(calls, changesOf([]))
  const reasonOf = (resource: Resource, successor: Resource | undefined): Reason | undefined => {
    if (usual.every((each) => each.removals(identityKey(resource)) < removals(identityKey(resource))))
      return ifKept(resource, successor)
    const expected = usual.map((each) => each.successors.get(nameKey(resource))?.[0])
    if (successor !== undefined && expected.some((each) => each?.identity === successor.identity)) return undefined
    const isExpected = resource.name !== '' && expected.every((each) => each !== undefined && !isEmpty(each))
    const isUnread =
      reads.isDestroyedUnread(resource) || (reads.isTakenForMissing(resource) && cleanReads.isDownloadedFirst(resource))
    // A file may be mere output that each run writes anew.
    if (isExpected && (successor === undefined || isEmpty(successor)))
      return { reason: 'no-successor', isPossible: resource.kind === 'file' && !isUnread && !isNeeded(resource) }
    if (isUnread) return { reason: 'not-read', isPossible: false }
    return successor === undefined && hasFixedWork ? ofHeir(resource) : undefined
  }
  const [successors, survives] = [createdByName(run), survivesIn(run)]
  return distinct(run.removed, identityKey).flatMap((resource) => {
    const successor = successors.get(nameKey(resource))?.[0]
    const found = survives(resource) ? undefined : reasonOf(resource, successor)
    return found === undefined ? [] : { ...loss(resource, successor, found.reason), ...found }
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

/**
 * Each copy may store a valid result. The loss is certain for a key: one in a key store, or a stored one that a later run decrypts. It is
 * also certain for an object to which each run adds something, if it has grown only once.
 */
const ofOtherCopy = (run: Changes, reads: Reads, reference: Reference, ofCopy: ReadonlyArray<Resource>): Losses => {
  const { clean, rerun } = reference
  const [successors, survives, writtenAgain] = [createdByName(run), survivesIn(run), writtenAgainBy(reference)]
  const usual = namesOf(clean.flatMap(({ created }) => created))
  // Resources with random names can be compared only by their kind.
  const passingKinds = new Set(
    [...(rerun?.changes.removed ?? []), ...clean.flatMap(({ temporary }) => temporary)].map(({ kind }) => kind),
  )
  const later = Map.groupBy(rerun?.changes.stretches.flatMap(({ start }) => start.present) ?? [], nameKey)
  const afterTwo = rerun && createdByName(rerun.changes)
  return ofCopy
    .filter((each) => !survives(each))
    .flatMap((resource) => {
      const key = nameKey(resource)
      const isKept = usual.has(key) ? !writtenAgain.has(key) : !passingKinds.has(resource.kind)
      if (!isKept && !reads.isWrittenFromOldRead(resource)) return []
      const isKey =
        !hasContent(resource) || (later.get(key) ?? []).some((each) => decryptedIn(rerun?.calls ?? [], each).length > 0)
      const sizeIn = (byName: ReadonlyMap<string, ReadonlyArray<Resource>> | undefined): number =>
        Number(byName?.get(key)?.[0]?.fields['size'])
      const lacksEntry = sizeIn(afterTwo) > Math.max(sizeIn(later), sizeIn(successors)) + SIZE_TOLERANCE
      return {
        ...loss(resource, successors.get(key)?.[0], 'kept', 'of the second copy '),
        isPossible: !(isKept ? isKey : lacksEntry),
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
  return [...Map.groupBy(all, nameKey).values()].flatMap(
    (alike) => alike.find(({ isPossible }) => isPossible !== true) ?? alike.slice(0, 1),
  )
}
