/**
 * Damages each store of a real data folder, and compares each reader's output with its output on the undamaged folder. A verifier must fail
 * and name the store. Any other reader must do so too, unless it does not read that store and prints the same as before.
 */
import { basename } from 'node:path'
import type { ExecutionContext } from 'ava'
import { useEveryService } from '../../event-log/repair-matrix.ts'
import { agreement, succeeds } from '../../support/cluster.ts'
import { type Home, makeHome, type Owner, upOnWarmHost } from '../../support/instance.ts'
import {
  alarmsIn,
  exportKey,
  generateKeys,
  INTACT,
  isClean,
  readAll,
  type Reading,
  summaryOf,
  VERIFIERS,
} from './readers.ts'
import { BACKUPS, copyOver, countEntries, type Damage, isHsm, NO_EVIDENCE, storesIn } from './stores.ts'

/** `replaced` and `current` are the stores of two HSMs, each of which has recorded an export that its older copy lacks. */
export type Evidence = Readonly<{
  home: Home
  stores: ReadonlyArray<string>
  replaced: string
  current: string
  /** For each store, a copy of the data folder in which it is shorter. */
  olderCopies: ReadonlyMap<string, string>
  undamaged: ReadonlyArray<Reading>
}>

const buildEvidence = async (t: ExecutionContext, owner: Owner): Promise<Evidence> => {
  const home = await makeHome(owner)
  const runAndCopy = async <A>(name: string, act: () => Promise<A>): Promise<A> => {
    const instance = await upOnWarmHost(owner, home)
    await useEveryService(t, home, instance, name)
    const result = await act()
    await instance.stop()
    copyOver(home.data, home.file(name))
    return result
  }
  await runAndCopy('first', () => generateKeys(t, home))
  const replaced = await runAndCopy('second', async () => {
    const hsmId = await exportKey(t, home)
    await succeeds(t, home, 'chaos', 'replace-hsm', hsmId)
    await agreement(home, 3)
    return hsmId
  })
  const current = await runAndCopy('final', () => exportKey(t, home))

  const stores = storesIn(home.data).filter((store) => !(store in NO_EVIDENCE))
  const olderCopies = new Map<string, string>()
  for (const store of stores) {
    const entries = (await countEntries(home.data, store)) ?? 0
    // The second copy of the replaced HSM already has its export.
    for (const copy of (store.endsWith(replaced) ? ['first'] : ['first', 'second']).map(home.file))
      if (((await countEntries(copy, store)) ?? entries) < entries) olderCopies.set(store, copy)
    t.true(olderCopies.has(store), `${store} does not grow. Write to it in useEveryService, or list it in NO_EVIDENCE.`)
  }
  const undamaged = await readAll(home)
  t.deepEqual(undamaged.filter((each) => !isClean(each)).map(summaryOf), [])
  const storeOf = (hsmId: string): string => stores.find((store) => store.endsWith(hsmId))!
  return { home, stores, replaced: storeOf(replaced), current: storeOf(current), olderCopies, undamaged }
}

const restore = ({ home }: Evidence): void => copyOver(home.file('final'), home.data)

/** Builds the folder once for all serial tests of `owner`. Each test gets it undamaged. */
export const shareEvidence = (owner: Owner): ((t: ExecutionContext) => Promise<Evidence>) => {
  let built: Promise<Evidence> | undefined
  return async (t) => {
    const evidence = await (built ??= buildEvidence(t, owner))
    restore(evidence)
    return evidence
  }
}

/** Resolves to the damaged stores. A swap damages the next store of the same kind too. */
export const inflict = async (
  { home, stores, olderCopies }: Evidence,
  store: string,
  damage: Damage,
): Promise<ReadonlyArray<string>> => {
  const alike = stores.filter((each) => isHsm(each) === isHsm(store) && each !== BACKUPS)
  const other = store === BACKUPS ? 'iam' : alike[(alike.indexOf(store) + 1) % alike.length]!
  await damage.apply({ data: home.data, store, older: olderCopies.get(store)!, other })
  return damage.title.startsWith('swap') ? [store, other] : [store]
}

/** The stores that a reader certainly needs. For the others, the comparison of its output decides. */
const needs = (reader: string, store: string): boolean => {
  if (VERIFIERS.includes(reader) || isHsm(store) || store === 'controller') return true
  if (reader.startsWith('events')) return store !== BACKUPS && store !== 'audit'
  return reader.startsWith('audit') && store === 'key-uses'
}

export const names = (text: string, store: string): boolean =>
  new RegExp(store === BACKUPS ? 'backup' : `(?<!hsmlab |[\\w-])${basename(store)}(?:-sink)?(?![\\w-])`).test(text)

/** An alarm may mention a sound log as its witness, so only the subject of the alarm counts as accused. */
const accuses = (text: string, store: string): boolean =>
  new RegExp(
    `^\\s*${basename(store)} .*NOT (?:INTACT|REPLAYED)|INCOMPLETE:? +(?:[Tt]he log of )?${basename(store)}(?![\\w-])`,
    'm',
  ).test(text)

const withoutTimes = (text: string): string => text.replaceAll(/\d{4}-\d\d-\d\d[T ][\d:.]+/g, 'TIME')

const mistakesOf = (
  evidence: Evidence,
  damaged: ReadonlyArray<string>,
  reading: Reading,
  isComparable: boolean,
): ReadonlyArray<string> => {
  const { reader, status, text } = reading
  const needed = damaged.filter((store) => needs(reader, store))
  if (isClean(reading)) {
    if (needed.length > 0) return ['notices nothing']
    const before = evidence.undamaged.find((each) => each.reader === reader)!
    return isComparable && withoutTimes(text) !== withoutTimes(before.text)
      ? ['changes its output without a warning']
      : []
  }
  // A reader that gives up prints only its error.
  const alarms = alarmsIn(text).join('\n') || text
  const unnamed =
    damaged.some((store) => names(alarms, store)) && !VERIFIERS.includes(reader)
      ? []
      : damaged.filter((store) => !names(alarms, store))
  // The manual says that the views only warn of an HSM that has left its cluster.
  const mayPass = !VERIFIERS.includes(reader) && damaged.every((store) => store === evidence.replaced)
  return [
    ...(status === 1 || status === 4 || (status === 0 && mayPass) ? [] : ['has the wrong exit code']),
    ...(text.includes(INTACT) ? ['calls the logs intact'] : []),
    ...(/^ +at .*:\d+:\d+/m.test(text) ? ['crashes'] : []),
    ...unnamed.map((store) => `does not name ${store}`),
    ...evidence.stores
      .filter((store) => !damaged.includes(store) && accuses(text, store))
      .map((store) => `accuses ${store}`),
  ]
}

/** The readers' mistakes. The output is not comparable if the folder has moved, or an instance has started on it. */
export const mistakesIn = (
  evidence: Evidence,
  damaged: ReadonlyArray<string>,
  readings: ReadonlyArray<Reading>,
  isComparable = false,
): ReadonlyArray<string> =>
  readings.flatMap((reading) => {
    const mistakes = mistakesOf(evidence, damaged, reading, isComparable)
    return mistakes.length === 0 ? [] : `${damaged.join(' and ')}: ${mistakes.join(', ')}: ${summaryOf(reading)}`
  })

/** This leaves a valid log of an earlier moment, which in general only an outside checkpoint reveals (docs/audit/verify.md). */
const UNWITNESSED = 'roll back the database and both heads'

/** The verifiers that pass without stating that limit. */
const unqualifiedPasses = async (home: Home): Promise<ReadonlyArray<string>> =>
  (await readAll(home, VERIFIERS))
    .filter(({ status, text }) => status === 0 && !/rolled back[^.]* checkpoint/.test(text))
    .map(summaryOf)

/** Damages each of the stores in turn, and runs every reader on the stopped folder. */
export const isNoticed = async (
  t: ExecutionContext,
  evidence: Evidence,
  damage: Damage,
  stores: ReadonlyArray<string>,
): Promise<void> => {
  const mistakes: string[] = []
  for (const store of stores.filter(damage.appliesTo)) {
    restore(evidence)
    const damaged = await inflict(evidence, store, damage)
    if (damage.title === UNWITNESSED) mistakes.push(...(await unqualifiedPasses(evidence.home)))
    else mistakes.push(...mistakesIn(evidence, damaged, await readAll(evidence.home), true))
  }
  t.is(mistakes.length, 0, [damage.title, ...mistakes].join('\n'))
}
