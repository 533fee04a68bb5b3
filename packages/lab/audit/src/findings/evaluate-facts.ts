import { countText } from '@hsmlab/base'
import type { DiscardedFinding } from '@hsmlab/operator-api'
import { gapNotes } from '../gap-notes.ts'
import { withAccepted } from './accepted.ts'
import { alarmFindings } from './alarm-findings.ts'
import { sharedBackupFinding } from './backup-findings.ts'
import { clusterFindings, waivedCheckFinding } from './cluster-findings.ts'
import { findingsOfDiscarded } from './discarded-findings.ts'
import type { Facts, WaivedCheck } from './facts.ts'
import type { Acceptance, Finding, FindingsReport } from './finding.ts'
import { hsmKeyFindings, seemsUnused, unsafeWrapsIn } from './hsm-key-findings.ts'
import { kmsFindings } from './kms-findings.ts'
import { RULE_NAMES, SEVERITIES } from './rules.ts'
import { listText, secondText } from './texts.ts'
import { undecidedRule, undecidedRulesOf } from './undecided.ts'

export type EvaluationOptions = Readonly<{
  /** The crypto users that may own trusted keys. By default, these are all users under which no application has used a key. */
  keyManagers?: ReadonlyArray<string> | undefined
  accepted?: ReadonlyArray<Acceptance> | undefined
  waivedChecks?: ReadonlyArray<WaivedCheck> | undefined
  /** The findings that held before resets. */
  discarded?: ReadonlyArray<DiscardedFinding> | undefined
  /** Set if not all uses of keys are known, as after some resets. No key is then reported as unused. */
  lacksUses?: boolean
  /** Why the settings of some clients could not be read. */
  unreadSettings?: ReadonlyArray<string>
}>

const rankOf = ({ severity, rule }: Finding): number =>
  SEVERITIES.indexOf(severity) * RULE_NAMES.length + RULE_NAMES.indexOf(rule)

const usesNotes = ({ clusters, usesCountedSinceMicros: since }: Facts): ReadonlyArray<string> => {
  const unknown = clusters.flatMap((cluster) =>
    [...cluster.keys.values()].filter((key) => !key.hasAllUses && seemsUnused(cluster, key)),
  )
  if (unknown.length === 0) return []
  const keys = countText(unknown.length, 'key')
  if (since === undefined)
    return [`Uses by PKCS#11 were not counted in this history, so ${keys} may or may not be unused.`]
  return [
    `Uses by PKCS#11 are counted since ${secondText(since)}. ${keys} from before that, or from before a loss of counts, may or may not be unused.`,
  ]
}

const managerNotes = ({ clusters }: Facts): ReadonlyArray<string> => {
  const owners = clusters.flatMap(({ keys, applications }) =>
    [...keys.values()]
      .filter(({ isDeleted, mutable, owner }) => !isDeleted && mutable.CKA_TRUSTED && !applications.has(owner))
      .map(({ owner }) => owner),
  )
  if (owners.length === 0) return []
  return [
    `Taken as key managers, because no application is on record for them: ${listText([...new Set(owners)])}. To name the key managers: --key-manager USER`,
  ]
}

/** Applies all rules. It reads nothing but its arguments. */
export const evaluateFacts = (
  facts: Facts,
  {
    keyManagers = [],
    accepted = [],
    waivedChecks = [],
    discarded = [],
    lacksUses = false,
    unreadSettings = [],
  }: EvaluationOptions = {},
): FindingsReport => {
  const unsafeWrapsOf = unsafeWrapsIn(facts, keyManagers)
  const current = [
    ...facts.clusters.flatMap((cluster) => [
      ...hsmKeyFindings({ cluster, keyManagers }, unsafeWrapsOf, lacksUses),
      ...clusterFindings(cluster),
    ]),
    ...facts.sharedBackups.map(sharedBackupFinding),
    ...kmsFindings(facts, lacksUses),
    ...facts.alarms.flatMap(({ alarm, defects }) => alarmFindings(alarm, defects)),
    ...waivedChecks.map(waivedCheckFinding),
  ]
  const all = [...current, ...findingsOfDiscarded(discarded, current)].sort((a, b) => rankOf(a) - rankOf(b))
  const lacking = [
    ...undecidedRulesOf(facts, lacksUses),
    ...unreadSettings.map((why) =>
      undecidedRule('availability-check-off', 'settings', `A client's settings are not evaluated: ${why}`),
    ),
  ]
  const [ofFindings, ofRules] = [
    withAccepted(all, accepted),
    withAccepted(
      lacking.map((each) => ({ ...each, subject: { name: each.id } })),
      accepted,
    ),
  ]
  const undecided = ofRules.findings.map(({ subject: _subject, ...rule }) => rule)
  return {
    atMicros: facts.atMicros,
    ...(facts.aheadMicros !== undefined && { aheadMicros: facts.aheadMicros }),
    usesCountedSinceMicros: facts.usesCountedSinceMicros,
    ...(facts.gaps && { gaps: facts.gaps }),
    ...(facts.resets && { resets: facts.resets }),
    ...ofFindings,
    stale: ofFindings.stale.filter((line) => ofRules.stale.includes(line)),
    ...(undecided.length > 0 && { undecided }),
    notes: [
      ...gapNotes(facts),
      ...usesNotes(facts),
      ...(keyManagers.length === 0 ? managerNotes(facts) : []),
      ...undecided.map(({ id, why }) => `INCOMPLETE (${id}): ${why}`),
    ],
    broken: facts.broken,
  }
}
