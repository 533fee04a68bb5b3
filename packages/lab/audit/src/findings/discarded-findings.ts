import type { DiscardedFinding } from '@hsmlab/operator-api'
import type { Finding, Subject } from './finding.ts'
import { RULE_NAMES, RULES } from './rules.ts'

/** The record of resets must fit into one line of the control socket. A flood of one rule must leave room for the others. */
const OF_RULE_MAX = 100
const DETAILS_BYTES_MAX = 500_000
const BYTES_MAX = 800_000
const ROOM_FOR_DETAILS = 50_000
const TESTS_MAX = 3

/** Stands for the findings of a rule that exceed the limits, so that they still count. */
const OTHERS = { id: 'others', name: 'too many to list' }

/** References and commands are left out: after a reset, their numbers and handles may belong to other records and keys. */
export const discardedFinding = (
  { rule, severity, subject: { kind, id, name, clusterId }, message, who, evidence, mend }: Finding,
  test: string | undefined,
): DiscardedFinding => ({
  rule,
  severity,
  subject: { kind, id, name, ...(clusterId !== undefined && { clusterId }) },
  message,
  who,
  evidence: evidence.map(({ text }) => text),
  fix: mend.text,
  tests: test === undefined ? [] : [test],
})

/** Ids differ from test to test, and a new key may get the handle of a discarded one. Findings are therefore compared by name. */
const keyOf = ({ rule, severity, subject }: Finding | DiscardedFinding): string =>
  `${rule} ${severity} ${subject.kind} ${subject.kind === 'cluster' ? subject.id : subject.name}`

const othersOf = ({ rule, severity, subject: { kind }, fix, tests }: DiscardedFinding): DiscardedFinding => ({
  rule,
  severity,
  subject: { kind, ...OTHERS },
  message: `This rule had more findings before resets than hsmlab can name. Split the suite, reuse names, or accept all of ${rule}.`,
  who: 'unknown',
  evidence: ['further findings of this rule, whose names were not kept'],
  fix,
  tests,
})

const withoutDetails = (finding: DiscardedFinding): DiscardedFinding => ({
  ...othersOf(finding),
  message: 'This finding held before a reset. hsmlab keeps the details of only the first findings of a rule.',
  evidence: [],
  tests: [],
})

const sizeOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value))

/** The first subject may be a key of the checkpoint, which is reported anyway. Its namesake therefore takes its place. */
const joined = (known: DiscardedFinding, next: DiscardedFinding): DiscardedFinding =>
  known.hasNamesakes === undefined && known.subject.id !== next.subject.id
    ? { ...next, hasNamesakes: true, tests: [...new Set([...next.tests, ...known.tests])].slice(0, TESTS_MAX) }
    : { ...known, tests: [...new Set([...known.tests, ...next.tests])].slice(0, TESTS_MAX) }

type NamesOnly = Readonly<{ entry: DiscardedFinding; idsByName: Map<string, ReadonlyArray<string>> }>

/**
 * Merges findings, oldest first, into a list without duplicates and of bounded size. The first findings keep their details. Later ones keep
 * their name and id, so that they can be accepted.
 */
export const mergeDiscarded = (all: ReadonlyArray<DiscardedFinding>): ReadonlyArray<DiscardedFinding> => {
  const merged = new Map<string, DiscardedFinding>()
  const groups = new Map<string, NamesOnly>()
  const counts = new Map<string, number>()
  const bytes = { details: 0, names: 0 }
  const put = (key: string, next: DiscardedFinding): void => {
    const known = merged.get(key)
    if (known?.subject.id === next.subject.id || known?.hasNamesakes === true) {
      if (known.tests.length >= TESTS_MAX || next.tests.every((test) => known.tests.includes(test))) return
    }
    const each = known === undefined ? next : joined(known, next)
    bytes.details += sizeOf(each) - sizeOf(known ?? '')
    merged.set(key, each)
  }
  const putNames = (next: DiscardedFinding): void => {
    const key = keyOf(othersOf(next))
    const group: NamesOnly = groups.get(key) ?? { entry: withoutDetails(next), idsByName: new Map() }
    // A stored group comes first, and stays whole even if details have since taken the room that was left for them.
    const isStored =
      next.subjects !== undefined && !groups.has(key) && bytes.details + bytes.names + sizeOf(next.subjects) < BYTES_MAX
    groups.set(key, group)
    for (const [name = '', ...ids] of next.subjects ?? [[next.subject.name, next.subject.id]]) {
      const known = group.idsByName.get(name) ?? []
      const added = ids.filter((id) => !known.includes(id)).slice(0, 2 - known.length)
      if (added.length === 0) continue
      if (isStored || bytes.details + bytes.names < BYTES_MAX - ROOM_FOR_DETAILS) {
        bytes.names += sizeOf([name, ...added]) + 1
        group.idsByName.set(name, [...known, ...added])
      } else put(key, othersOf(next))
    }
  }
  for (const each of all) {
    const [key, count] = [keyOf(each), counts.get(each.rule) ?? 0]
    const hasRoom = bytes.details < DETAILS_BYTES_MAX && bytes.details + bytes.names < BYTES_MAX
    if (each.subjects !== undefined) putNames(each)
    else if (each.subject.id === OTHERS.id && each.subject.name === OTHERS.name) put(key, each)
    else if (merged.has(key)) {
      if (hasRoom) put(key, each)
    } else if (count < OF_RULE_MAX && hasRoom) {
      counts.set(each.rule, count + 1)
      put(key, each)
    } else putNames(each)
  }
  const named = [...groups.values()].map(({ entry, idsByName }) => ({
    ...entry,
    subjects: [...idsByName].map(([name, ids]) => [name, ...ids]),
  }))
  return [...merged.values(), ...named]
}

const originText = (tests: ReadonlyArray<string>): string => {
  const names = tests.map((name) => JSON.stringify(name)).join(', ')
  const which = tests.length === 1 ? 'the test' : tests.length < TESTS_MAX ? 'the tests' : 'tests such as'
  return `from history that a reset discarded${tests.length === 0 ? '' : `, after ${which} ${names}`}`
}

/** The discarded findings that are not among the `current` ones. Rules of a later release are left out. */
export const findingsOfDiscarded = (
  discarded: ReadonlyArray<DiscardedFinding>,
  current: ReadonlyArray<Finding>,
): ReadonlyArray<Finding> => {
  if (discarded.length === 0) return []
  const present = new Set(current.map((each) => `${keyOf(each)} ${each.subject.id}`))
  const isGone = (each: DiscardedFinding): boolean => !present.has(`${keyOf(each)} ${each.subject.id}`)
  const single = discarded.flatMap(
    (each) =>
      each.subjects?.flatMap(
        ([name = '', ...ids]) =>
          ids.map((id) => ({ ...each, subject: { ...each.subject, id, name } })).find(isGone) ?? [],
      ) ?? [each].filter(isGone),
  )
  return single.flatMap((each) => {
    const { severity, subject, message, who, evidence, fix, tests } = each
    const rule = RULE_NAMES.find((name) => name === each.rule)
    if (rule === undefined) return []
    return {
      // The handle may now belong to another key.
      id: `${rule}/${subject.id}${subject.kind === 'hsm-key' ? `/discarded/${subject.name}` : ''}`,
      rule,
      severity,
      title: RULES[rule].title,
      subject: subject as Subject,
      message,
      who,
      evidence: [originText(tests), ...evidence].map((text) => ({ text })),
      mend: { text: `Change the test or the program that caused it. Outside a test, the fix is: ${fix}`, commands: [] },
      discarded: { tests },
    }
  })
}
