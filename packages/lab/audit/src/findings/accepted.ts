import * as E from 'fp-ts/lib/Either.js'
import { closest } from '@hsmlab/base'
import { matches } from '@hsmlab/policy'
import { type FileProblem, oddCharacterIn, readText } from '@hsmlab/user-files'
import type { Acceptance } from './finding.ts'
import { RULE_NAMES } from './rules.ts'

/** Ids are often pasted from a list or from JSON, so a leading dash, quotes and a trailing comma are allowed. */
const ENTRY = /^(?:[-*]\s+)?(?:"(.*)"|'(.*)'|`(.*)`|(.*?)),?$/su

const acceptanceOf = (text: string, index: number): Acceptance => {
  const comment = text.search(/(?:^|\s)#/u)
  const [entry, reason] = comment < 0 ? [text, ''] : [text.slice(0, comment), text.slice(comment).trim().slice(1)]
  const pattern = ENTRY.exec(entry.trim())?.slice(1).find(Boolean) ?? ''
  return { line: index + 1, pattern: pattern.normalize(), reason: reason.trim() }
}

const problemsOf = ({ line, pattern }: Acceptance, rules: ReadonlyArray<string>): ReadonlyArray<FileProblem> => {
  const [rule = ''] = pattern.split('/', 1)
  if (rules.includes(rule)) return []
  const [odd, near] = [oddCharacterIn(rule), closest(rule.toLowerCase().slice(0, 64), rules)]
  const hint =
    near === undefined ? 'a line is RULE, RULE/NAME or an id, and # begins a comment' : `did you mean ${near}?`
  // The error does not quote the line, because a file that was passed by mistake may contain secrets.
  return [
    { line, message: `this line begins with no rule${odd === undefined ? '' : ` (it has a ${odd.name})`}: ${hint}` },
  ]
}

/**
 * Reads a file of accepted findings. A line is a rule, a finding's id, or `RULE/NAME`; `*` and `?` are wildcards after the rule. A comment
 * after `#` gives the reason. Fails with every line that names none of `rules`, or if the file is not text.
 */
export const readAccepted = (
  bytes: Uint8Array,
  rules: ReadonlyArray<string> = RULE_NAMES,
): E.Either<ReadonlyArray<FileProblem>, ReadonlyArray<Acceptance>> => {
  const text = readText(bytes, { mayBeEmpty: true })
  if (E.isLeft(text)) return E.left([text.left])
  const entries = text.right
    .split('\n')
    .map(acceptanceOf)
    .filter(({ pattern }) => pattern !== '')
  const problems = entries.flatMap((entry) => problemsOf(entry, rules))
  return problems.length > 0 ? E.left(problems) : E.right(entries)
}

const isWild = ({ pattern }: Acceptance): boolean => /[*?]/.test(pattern)

type FindingName = Readonly<{ id: string; rule: string; subject: Readonly<{ name: string; clusterId?: string }> }>

type FindingsByAcceptance<Finding> = Readonly<{
  findings: ReadonlyArray<Finding>
  accepted: ReadonlyArray<Finding & Readonly<{ acceptedBy: Acceptance }>>
  stale: ReadonlyArray<Acceptance>
}>

/** Separates the findings that `entries` accept, and lists the entries that match no finding. */
export const withAccepted = <Finding extends FindingName>(
  all: ReadonlyArray<Finding>,
  entries: ReadonlyArray<Acceptance>,
): FindingsByAcceptance<Finding> => {
  const wild = entries.filter(isWild)
  const exact = new Map(entries.toReversed().map((entry) => [entry.pattern, entry]))
  const used = new Set<string>()
  const findings: Finding[] = []
  const accepted: Array<FindingsByAcceptance<Finding>['accepted'][number]> = []
  for (const each of all) {
    const { name, clusterId = '$&' } = each.subject
    // After a restore, an id has the replaced cluster in it. A line may have the current one.
    const names = [each.id, each.id.replace(/(?<=^[^/]+\/)cluster-\w+/, clusterId), `${each.rule}/${name.normalize()}`]
    const matching = [
      ...names.flatMap((one) => exact.get(one) ?? []),
      ...wild.filter(({ pattern }) => pattern.startsWith(each.rule) && names.some((one) => matches(pattern, one))),
      ...[exact.get(each.rule) ?? []].flat(),
    ]
    for (const { pattern } of matching) used.add(pattern)
    const [acceptedBy] = matching
    if (acceptedBy === undefined) findings.push(each)
    else accepted.push({ ...each, acceptedBy })
  }
  return { findings, accepted, stale: entries.filter(({ pattern }) => !used.has(pattern)) }
}
