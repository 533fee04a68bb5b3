import { isCurrent } from '../replay/departures.ts'
import type { Facts } from './facts.ts'
import type { FindingsReport, UndecidedRule } from './finding.ts'
import { seemsUnused } from './hsm-key-findings.ts'
import { mayBeUnused } from './kms-findings.ts'
import { type RuleName, RULES, SEVERITIES, type Severity } from './rules.ts'

/** `source` names the missing evidence, so that accepting one loss accepts no other. */
export const undecidedRule = (rule: RuleName, source: string, why: string): UndecidedRule => ({
  id: `${rule}/missing:${source}`,
  rule,
  severity: RULES[rule].severity,
  why,
})

/** The rules that may have a finding whose evidence is lost. `lacksUses`: discarded history may have used any key. */
export const undecidedRulesOf = (facts: Facts, lacksUses: boolean): ReadonlyArray<UndecidedRule> => {
  const { broken, gaps = [], lostReads = [], clusters, kmsKeys } = facts
  const hasLoss = gaps.length + broken.length > 0
  const hasUnknownUse = clusters.some((cluster) =>
    [...cluster.keys.values()].some((key) => (lacksUses || (hasLoss && !key.hasAllUses)) && seemsUnused(cluster, key)),
  )
  const isUnusedHidden =
    hasUnknownUse || kmsKeys.some((key) => (lacksUses || key.mayLackUses === true) && mayBeUnused(key))
  return [
    ...broken
      .filter((each) => !isCurrent(each))
      .map(({ log }) =>
        undecidedRule(
          'exported-key',
          log,
          `The log of ${log} is lost, with the keys that it has wrapped. Look for CN_WRAP_KEY in: hsmlab audit show`,
        ),
      ),
    ...lostReads.map((log) =>
      undecidedRule('exported-key', log, `The log ${log} has lost records, which may include reads in the clear.`),
    ),
    ...kmsKeys
      .filter(
        ({ strangerAccess: { statements, isComplete, unknownKeys } }) =>
          statements.length === 0 && (!isComplete || unknownKeys.length > 0),
      )
      .map(({ key, strangerAccess: { unknownKeys } }) =>
        undecidedRule(
          'open-key-policy',
          key.keyId,
          unknownKeys.length === 0
            ? `The policy of ${key.arn} has too many conditions to evaluate.`
            : `The policy of ${key.arn} may be open on AWS: hsmlab cannot evaluate its conditions on ${unknownKeys.join(', ')}.`,
        ),
      ),
    ...(isUnusedHidden
      ? [undecidedRule('unused-key', 'uses', 'Some keys have no use on record, but uses may have been lost.')]
      : []),
  ]
}

/** The result of the gate `--fail-on`. A result is `incomplete` if evidence is missing that could have failed it. */
export const gateOf = (
  { findings, undecided = [], broken, isIncomplete }: FindingsReport,
  failOn: Severity | 'never',
): 'passed' | 'failed' | 'incomplete' => {
  if (broken.some(isCurrent) || isIncomplete === true) return 'incomplete'
  const failing = failOn === 'never' ? [] : SEVERITIES.slice(0, SEVERITIES.indexOf(failOn) + 1)
  if (findings.some(({ severity }) => failing.includes(severity))) return 'failed'
  return undecided.some(({ severity }) => failing.includes(severity)) ? 'incomplete' : 'passed'
}
