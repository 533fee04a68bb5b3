import type { DiscardedFinding } from '@hsmlab/protocol/local'
import type { Finding, Subject } from './finding.ts'
import { RULE_NAMES, RULES } from './rules.ts'

/** The record of resets must fit into one line of the control socket. A flood of one rule must leave room for the others. */
const OF_RULE_MAX = 100
const BYTES_MAX = 500_000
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
  `${rule} ${severity} ${subject.kind} ${subject.name}`

const othersOf = ({ rule, severity, subject: { kind }, fix, tests }: DiscardedFinding): DiscardedFinding => ({
  rule,
  severity,
  subject: { kind, ...OTHERS },
  message: 'This rule had more findings before resets than hsmlab keeps.',
  who: 'unknown',
  evidence: ['further findings of this rule, whose names were not kept'],
  fix,
  tests,
})

/** The first subject may be a key of the checkpoint, which is reported anyway. Its namesake therefore takes its place. */
const joined = (known: DiscardedFinding, next: DiscardedFinding): DiscardedFinding =>
  known.hasNamesakes === undefined && known.subject.id !== next.subject.id
    ? { ...next, hasNamesakes: true, tests: [...new Set([...next.tests, ...known.tests])].slice(0, TESTS_MAX) }
    : { ...known, tests: [...new Set([...known.tests, ...next.tests])].slice(0, TESTS_MAX) }

/** Merges findings, oldest first, into a list without duplicates and of bounded size. */
export const mergeDiscarded = (all: ReadonlyArray<DiscardedFinding>): ReadonlyArray<DiscardedFinding> => {
  const merged = new Map<string, DiscardedFinding>()
  const counts = new Map<string, number>()
  let bytes = 0
  const put = (key: string, next: DiscardedFinding): void => {
    const known = merged.get(key)
    if (known?.subject.id === next.subject.id || known?.hasNamesakes === true) {
      if (known.tests.length >= TESTS_MAX || next.tests.every((test) => known.tests.includes(test))) return
    }
    const each = known === undefined ? next : joined(known, next)
    bytes += Buffer.byteLength(JSON.stringify(each)) - Buffer.byteLength(JSON.stringify(known ?? ''))
    merged.set(key, each)
  }
  for (const each of all) {
    const [key, count] = [keyOf(each), counts.get(each.rule) ?? 0]
    if (merged.has(key)) {
      if (bytes < BYTES_MAX) put(key, each)
    } else if (count < OF_RULE_MAX && bytes < BYTES_MAX) {
      counts.set(each.rule, count + 1)
      put(key, each)
    } else put(keyOf(othersOf(each)), othersOf(each))
  }
  return [...merged.values()]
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
  return discarded.flatMap((each) => {
    const { severity, subject, message, who, evidence, fix, tests } = each
    const rule = RULE_NAMES.find((name) => name === each.rule)
    if (rule === undefined || present.has(`${keyOf(each)} ${subject.id}`)) return []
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
