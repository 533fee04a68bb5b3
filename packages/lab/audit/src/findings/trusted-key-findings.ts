import { fromTemplateText, type MutableAttributes, sharedWith } from '@hsmlab/domain/hsm'
import type { ClusterFacts, HsmKeyFacts } from './facts.ts'
import { type Evidence, type Finding, finding, type Remediation } from './finding.ts'
import { firstWith, isPublic, originOf, originText, setAttribute } from './key-exposure.ts'
import { anyAdmin, cloudhsmFix, newKeyFix } from './fixes.ts'
import type { RuleName } from './rules.ts'
import { evidenceOf, hsmKeyName, hsmKeySubject, listText } from './texts.ts'

/** A rule for trusted keys that a key breaks. `cause` follows the key's name in a sentence. */
type Weakness = Readonly<{ rule: RuleName; cause: string; evidence: ReadonlyArray<Evidence>; who?: string }>

/** `keyManagers` lists the crypto users that were declared as key managers. If it is empty, every user without an application counts. */
export type RuleContext = Readonly<{ cluster: ClusterFacts; keyManagers: ReadonlyArray<string> }>

const OTHER_USES = ['CKA_ENCRYPT', 'CKA_DECRYPT', 'CKA_SIGN', 'CKA_VERIFY', 'CKA_DERIVE'] as const

/** The key that unwraps the output of `key`. `undefined` if that is a private key that was never in the HSMs. */
const openerOf = ({ keys }: ClusterFacts, key: HsmKeyFacts): HsmKeyFacts | undefined =>
  isPublic(key) ? keys.get(key.otherHalf ?? 0) : key

const usersOf = (key: HsmKeyFacts): string => listText([key.owner, ...sharedWith(key)])

const creatorWeakness = ({ cluster, keyManagers }: RuleContext, key: HsmKeyFacts): Weakness | undefined => {
  const { owner } = key
  const application = cluster.applications.get(owner)
  if (application === undefined && (keyManagers.length === 0 || keyManagers.includes(owner))) return undefined
  const why = application === undefined ? 'who is not among the key managers' : `as whom ${application.program} logs in`
  const place = application?.clusterId === cluster.clusterId ? '' : ` in ${application?.clusterId}`
  const uses = application === undefined ? [] : [evidenceOf(application, `${application.program} used a key${place}`)]
  return {
    rule: 'trusted-key-of-application',
    cause: `belongs to ${owner}, ${why}. An owner can let the key decrypt what it has wrapped`,
    evidence: [evidenceOf(key.made, originText(key)), ...uses],
    who: `any program that logs in as ${owner}`,
  }
}

const usageWeakness = (key: HsmKeyFacts, opener: HsmKeyFacts | undefined): Weakness | undefined => {
  const halves = [...new Set([key, opener ?? key])]
  const had = OTHER_USES.flatMap((flag) => {
    const name = flag.slice('CKA_'.length).toLowerCase()
    const evidence = halves.flatMap((half) => firstWith(half, (mutable) => mutable[flag], `${name} true`))
    return evidence.length === 0 ? [] : [{ name, evidence, isNow: halves.some(({ mutable }) => mutable[flag]) }]
  })
  if (had.length === 0) return undefined
  const may = had.every(({ isNow }) => isNow) ? 'may' : 'was at some time allowed to'
  return {
    rule: 'trusted-key-with-other-uses',
    cause: `${may} ${listText(had.map(({ name }) => name))}. Such uses can open or forge what it wraps`,
    evidence: had.flatMap(({ evidence }) => evidence),
  }
}

const secrecyWeakness = (opener: HsmKeyFacts | undefined): Weakness | undefined => {
  if (opener === undefined) return undefined
  const records = firstWith(opener, ({ CKA_EXTRACTABLE }) => CKA_EXTRACTABLE, 'extractable true')
  const wasBefore = originOf(opener) === 'generate' && !opener.fixed.CKA_NEVER_EXTRACTABLE
  if (records.length === 0 && !wasBefore) return undefined
  return {
    rule: 'trusted-key-extractable',
    cause: `${opener.mutable.CKA_EXTRACTABLE ? 'is' : 'was'} extractable. Its value opens all that it wraps`,
    evidence: records.length > 0 ? records : [evidenceOf(opener.made, 'generated with never-extractable false')],
    who: `${opener.owner}, who owns it`,
  }
}

const originWeakness = (key: HsmKeyFacts): Weakness | undefined =>
  originOf(key) === 'generate'
    ? undefined
    : {
        rule: 'trusted-key-not-generated',
        cause: `was ${originText(key)}, so its ${isPublic(key) ? 'private key' : 'value'} can exist elsewhere`,
        evidence: [evidenceOf(key.made, originText(key))],
        who: `${key.owner}, and whoever has the key that it came from`,
      }

/** Which of the published rules 2 to 5 the key has broken at any time in its history. */
export const weaknessesOf = (context: RuleContext, key: HsmKeyFacts): ReadonlyArray<Weakness> => {
  const opener = openerOf(context.cluster, key)
  const weaknesses = [
    creatorWeakness(context, key),
    usageWeakness(key, opener),
    secrecyWeakness(opener),
    originWeakness(key),
  ]
  return weaknesses.filter((weakness) => weakness !== undefined)
}

/** Whether every key that this key unwraps is unextractable, or can again be wrapped only with trusted keys. */
const guardsUnwrapped = ({ CKA_UNWRAP_TEMPLATE: text }: MutableAttributes): boolean => {
  const { CKA_EXTRACTABLE, CKA_WRAP_WITH_TRUSTED, CKA_SENSITIVE } = text === undefined ? {} : fromTemplateText(text)
  return CKA_EXTRACTABLE === false || (CKA_WRAP_WITH_TRUSTED === true && CKA_SENSITIVE === true)
}

/** A method to recover a key that is wrapped under a trusted key. `cause` follows the trusted key's name in a sentence. */
export type Opening = Readonly<{ cause: string; evidence: ReadonlyArray<Evidence>; who: string; unwraps?: HsmKeyFacts }>

/** How a key wrapped under `key` can currently be recovered. `undefined` if only a key manager can do so. */
export const openingOf = (context: RuleContext, key: HsmKeyFacts): Opening | undefined => {
  const opener = openerOf(context.cluster, key)
  const isFromOutside = originOf(key) === 'import' || originOf(key) === 'unwrap'
  const created = [evidenceOf(key.made, `${hsmKeyName(key)} was ${originText(key)}`)]
  if (isFromOutside) return { cause: 'is known outside the HSMs', evidence: created, who: 'whoever has that key' }
  if (opener === undefined || opener.isDeleted) return undefined
  const { mutable, owner } = opener
  const because = (cause: string, who: string, flag: keyof MutableAttributes): Opening => {
    const since = opener.versions.find((version) => version.mutable[flag] === true) ?? opener.made
    return { cause, who, evidence: [evidenceOf(since, `${hsmKeyName(opener)} got ${flag} true`)] }
  }
  if (mutable.CKA_DECRYPT) return because('may decrypt what it wraps', usersOf(opener), 'CKA_DECRYPT')
  if (mutable.CKA_EXTRACTABLE && !mutable.CKA_WRAP_WITH_TRUSTED)
    return because('is extractable itself', owner, 'CKA_EXTRACTABLE')
  if (mutable.CKA_MODIFIABLE && creatorWeakness(context, opener) !== undefined)
    return because(`can be changed to decrypt by ${owner}, who is not a key manager`, owner, 'CKA_MODIFIABLE')
  if (!mutable.CKA_UNWRAP || guardsUnwrapped(mutable)) return undefined
  const cause = 'may unwrap it as an extractable key, because no unwrap template forbids that'
  return { ...because(cause, usersOf(opener), 'CKA_UNWRAP'), unwraps: opener }
}

/** A fix in which an admin revokes the trust. */
export const distrustFix = (cluster: ClusterFacts, key: HsmKeyFacts): Remediation => {
  const name = hsmKeyName(key)
  if (!key.mutable.CKA_MODIFIABLE) return newKeyFix(`${name} has modifiable false, so it stays trusted.`)
  const text = `Take the trust from ${name}. Let a key manager generate another key, which is unextractable and may only wrap and unwrap.`
  return cloudhsmFix(cluster, anyAdmin(cluster), text, [setAttribute(key, 'trusted', false)])
}

export const trustEvidence = (key: HsmKeyFacts): ReadonlyArray<Evidence> => {
  const since = key.versions.find(({ mutable }) => mutable.CKA_TRUSTED)
  return since === undefined ? [] : [evidenceOf(since, `${hsmKeyName(key)} became trusted`)]
}

/** The findings about a key that is trusted now. */
export const trustedKeyFindings = (context: RuleContext, key: HsmKeyFacts): ReadonlyArray<Finding> => {
  const { cluster } = context
  return weaknessesOf(context, key).map(({ rule, cause, evidence, who }) =>
    finding(rule, hsmKeySubject(cluster, key), {
      message: `The trusted key ${hsmKeyName(key)} ${cause}.`,
      who: who ?? `the users of the key: ${usersOf(openerOf(cluster, key) ?? key)}`,
      evidence: [...evidence, ...trustEvidence(key)],
      mend: distrustFix(cluster, key),
    }),
  )
}
