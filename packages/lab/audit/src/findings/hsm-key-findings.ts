import { handleText } from '@hsmlab/domain'
import { isExposed, isReadable, sharedWith, wrapRefusal } from '@hsmlab/domain/hsm'
import type { ClusterFacts, ExportRef, Facts, HsmKeyFacts, MaterialRef, RecordRef } from './facts.ts'
import { EVIDENCE_MAX, type Finding, finding } from './finding.ts'
import {
  filterOf,
  firstWith,
  isPublic,
  originText,
  ownerFix,
  ownerText,
  placeText,
  sealingFix,
  setAttribute,
} from './key-exposure.ts'
import { cloudhsmFix, loginOf, newKeyFix } from './fixes.ts'
import {
  distrustFix,
  weaknessesOf,
  type RuleContext,
  type Opening,
  openingOf,
  trustedKeyFindings,
  trustEvidence,
} from './trusted-key-findings.ts'
import { evidenceOf, hsmKeyName, hsmKeySubject, listText } from './texts.ts'

const SEAL =
  'Make it unextractable, which cannot be undone. Copies may already exist, so only a new key removes the risk.'

const exposureEvidence = (key: HsmKeyFacts) =>
  key.versions.some(({ mutable }) => isReadable(key, mutable))
    ? firstWith(key, (mutable) => isReadable(key, mutable), 'sensitive false and extractable true')
    : firstWith(key, (mutable) => isExposed(key, mutable), 'extractable true and wrap-with-trusted false')

const readable = (cluster: ClusterFacts, key: HsmKeyFacts): Finding =>
  finding('readable-key', hsmKeySubject(cluster, key), {
    message: `The key ${hsmKeyName(key)} is not sensitive, so C_GetAttributeValue gives its value.`,
    who: ownerText(key),
    evidence: exposureEvidence(key),
    mend: sealingFix(cluster, key, SEAL) ?? newKeyFix(`${cluster.hsmType} cannot change extractable.`),
  })

const extractable = (cluster: ClusterFacts, key: HsmKeyFacts): Finding =>
  finding('extractable-key', hsmKeySubject(cluster, key), {
    ...(key.fixed.quorum !== undefined && { severity: 'medium' }),
    message: `The key ${hsmKeyName(key)} can be wrapped under a key whose value is known, or under one that also decrypts.`,
    who: ownerText(key),
    evidence: exposureEvidence(key),
    mend:
      sealingFix(cluster, key, `${SEAL} If it must be exported, set wrap-with-trusted true instead.`) ??
      ownerFix(cluster, key, 'Let only trusted keys wrap it.', [setAttribute(key, 'wrap-with-trusted', true)]),
  })

/**
 * The logs show neither the attributes of a session key nor those of a copy's original. CKA_NEVER_EXTRACTABLE still reveals that the key
 * was once extractable.
 */
const wasExposedUnseen = ({ fixed, origin, versions: [first] }: HsmKeyFacts): boolean =>
  origin !== 'derive' &&
  fixed.CKA_LOCAL &&
  !fixed.CKA_NEVER_EXTRACTABLE &&
  first?.mutable.CKA_EXTRACTABLE === false &&
  !first.mutable.CKA_WRAP_WITH_TRUSTED

const onceExtractable = (cluster: ClusterFacts, key: HsmKeyFacts): ReadonlyArray<Finding> => {
  const since = key.versions.findLastIndex(({ mutable }) => isExposed(key, mutable))
  const exposure = exposureEvidence(key)
  if (exposure.length === 0 && !wasExposedUnseen(key)) return []
  const closed = since < 0 ? undefined : key.versions[since + 1]
  const wasReadable = [...key.versions, ...key.materialVersions].some(({ mutable }) => isReadable(key, mutable))
  const trace = wasReadable ? 'No read of its value is on record' : 'No log has a wrap of it under an unsafe key'
  return [
    finding('once-extractable-key', hsmKeySubject(cluster, key), {
      ...(!wasReadable && { severity: 'low' }),
      message: `The key ${hsmKeyName(key)} was extractable earlier. ${trace}, and backups and copies of that time hold it unprotected.`,
      who: `${key.owner}, who owns it, at that time or in a cluster created from such a backup`,
      evidence:
        exposure.length === 0
          ? [evidenceOf(key.made, `${originText(key)} with never-extractable false`)]
          : [...exposure, ...(closed === undefined ? [] : [evidenceOf(closed, 'protected')])],
      mend: newKeyFix('The key was extractable at first, so copies may exist.'),
    }),
  ]
}

const readInTheClear = (cluster: ClusterFacts, key: HsmKeyFacts, reads: HsmKeyFacts['exports']): Finding =>
  finding('exported-key', hsmKeySubject(cluster, key), {
    message: `The value of the key ${hsmKeyName(key)} was read in the clear.`,
    who: `${listText([...new Set(reads.map(({ by }) => by ?? key.owner))])}, and whoever has a copy of the value`,
    evidence: reads.map((read) => evidenceOf(read, `read in the clear${placeText(key, read)}`)),
    mend: newKeyFix('Its value is known outside the HSMs.'),
  })

/** `unwrap` is the later unwrap without protection, if there is one. */
type UnsafeWrap = MaterialRef & Readonly<{ name: string; unwrap?: RecordRef | undefined }>
type UnsafeWraps = (key: Pick<HsmKeyFacts, 'exports'>) => ReadonlyArray<UnsafeWrap>

/** Evaluates each wrap in the cluster where it took place, which may be deleted by now. */
export const unsafeWrapsIn = (facts: Facts, keyManagers: RuleContext['keyManagers']): UnsafeWraps => {
  const clusters = new Map([...facts.clusters, ...facts.formerClusters].map((each) => [each.clusterId, each]))
  const safe = new Set(
    [...clusters.values()].flatMap((cluster) =>
      [...cluster.keys.values()].filter(
        (key) =>
          key.versions.some(({ mutable }) => mutable.CKA_TRUSTED) &&
          weaknessesOf({ cluster, keyManagers }, key).length === 0,
      ),
    ),
  )
  const lastUnsafe = new Map<HsmKeyFacts['unwraps'], RecordRef>()
  const ifUnsafe = ({ under, ...ref }: ExportRef): ReadonlyArray<UnsafeWrap> => {
    if (under === undefined) return []
    const wrappingKey = clusters.get(ref.clusterId)?.keys.get(under)
    if (wrappingKey === undefined) return [{ ...ref, name: `the session key ${handleText(under)}` }]
    const last = lastUnsafe.get(wrappingKey.unwraps)
    const unwrap = last !== undefined && last.atMicros > ref.atMicros ? last : undefined
    return safe.has(wrappingKey) && unwrap === undefined ? [] : [{ ...ref, unwrap, name: hsmKeyName(wrappingKey) }]
  }
  // An unwrapped key may be wrapped again, and only later unwraps make that wrap unsafe. One pass from the last unwrap covers such chains.
  const unwraps = [
    ...new Set([...clusters.values()].flatMap(({ keys }) => [...keys.values()].map((key) => key.unwraps))),
  ]
    .flatMap((list) => list.map((unwrap) => ({ list, unwrap })))
    .sort((a, b) => b.unwrap.atMicros - a.unwrap.atMicros)
  for (const { list, unwrap } of unwraps) {
    if (lastUnsafe.has(list)) continue
    if (unwrap.isExposed || unwrap.exports.some((each) => each.under === undefined || ifUnsafe(each).length > 0))
      lastUnsafe.set(list, unwrap)
  }
  // Keys with the same value share their list of exports.
  const known = new Map<HsmKeyFacts['exports'], ReadonlyArray<UnsafeWrap>>()
  return ({ exports }) => known.getOrInsertComputed(exports, () => exports.flatMap(ifUnsafe))
}

const exported = (cluster: ClusterFacts, key: HsmKeyFacts, unsafe: ReadonlyArray<UnsafeWrap>): Finding => {
  const names = listText([...new Set(unsafe.map(({ name }) => name))])
  const unwraps = [...new Map(unsafe.map(({ unwrap, name }) => [unwrap, name]))].flatMap(([ref, name]) =>
    ref === undefined ? [] : [evidenceOf(ref, `${name} unwrapped a key without protection`)],
  )
  return finding('exported-key', hsmKeySubject(cluster, key), {
    message: `The key ${hsmKeyName(key)} was wrapped under ${names}. Such a key is not trusted, breaks a rule for trusted keys, or has unwrapped a key without protection.`,
    who: `whoever has the wrapped key, and the value or the use of ${names}`,
    evidence: [
      ...unsafe
        .slice(0, EVIDENCE_MAX)
        .map((wrap) => evidenceOf(wrap, `wrapped under ${wrap.name}${placeText(key, wrap)}`)),
      ...unwraps,
    ],
    mend: newKeyFix('Its value may be known outside the HSMs.'),
  })
}

/** The logs do not show which of the wrapped session keys was unwrapped. */
const exportedAsSessionKey = (
  cluster: ClusterFacts,
  key: HsmKeyFacts,
  unsafeWrapsOf: UnsafeWraps,
): Finding | undefined => {
  const { originExports: exports = [] } = key
  const unsafe = [
    ...exports.filter(({ under }) => under === undefined).map((ref) => ({ ref, how: 'read in the clear' })),
    ...unsafeWrapsOf({ exports }).map((ref) => ({ ref, how: `wrapped under ${ref.name}` })),
  ].slice(0, EVIDENCE_MAX)
  if (unsafe.length === 0) return undefined
  return finding('exported-key', hsmKeySubject(cluster, key), {
    message: `The key ${hsmKeyName(key)} was unwrapped, and may have the value of a session key that was ${listText([...new Set(unsafe.map(({ how }) => how))])}. The logs have no check values of session keys.`,
    who: 'whoever has the value of that session key, or can unwrap it',
    evidence: [
      ...unsafe.map(({ ref, how }) => evidenceOf(ref, `${how}${placeText(key, ref)}`)),
      evidenceOf(key.made, originText(key)),
    ],
    mend: newKeyFix('Its value may be known outside the HSMs.'),
  })
}

type ExtractionPath = Readonly<{ trusted: HsmKeyFacts; opening: Opening }>

/** For each crypto user, the usable trusted keys whose wrapped output can be decrypted. Public keys are listed under `''`. */
const extractionPaths = (
  context: RuleContext,
  trustedKeys: ReadonlyArray<HsmKeyFacts>,
): ReadonlyMap<string, ReadonlyArray<ExtractionPath>> => {
  const paths = new Map<string, ExtractionPath[]>()
  for (const trusted of trustedKeys) {
    const opening = trusted.mutable.CKA_WRAP ? openingOf(context, trusted) : undefined
    if (opening === undefined) continue
    for (const user of isPublic(trusted) ? [''] : [trusted.owner, ...sharedWith(trusted)]) {
      paths.getOrInsert(user, []).push({ trusted, opening })
    }
  }
  return paths
}

const throughTrusted = (cluster: ClusterFacts, key: HsmKeyFacts, { trusted, opening }: ExtractionPath): Finding => {
  const { unwraps } = opening
  const noUnwrap = `Let ${hsmKeyName(trusted)} only wrap. Or generate another one through PKCS#11, with CKA_EXTRACTABLE false in its CKA_UNWRAP_TEMPLATE.`
  return finding('extractable-through-trusted-key', hsmKeySubject(cluster, key), {
    message: `The key ${hsmKeyName(key)} can be wrapped under the trusted key ${hsmKeyName(trusted)}, which ${opening.cause}.`,
    who: `${key.owner} can wrap it, and ${opening.who} can open the result`,
    evidence: [
      ...firstWith(key, ({ CKA_EXTRACTABLE }) => CKA_EXTRACTABLE, 'extractable true'),
      ...opening.evidence,
      ...trustEvidence(trusted),
    ],
    mend:
      unwraps?.mutable.CKA_MODIFIABLE === true
        ? ownerFix(cluster, unwraps, noUnwrap, [setAttribute(unwraps, 'unwrap', false)])
        : trusted.mutable.CKA_MODIFIABLE
          ? distrustFix(cluster, trusted)
          : (sealingFix(cluster, key, SEAL) ?? newKeyFix(`${cluster.hsmType} cannot change extractable.`)),
  })
}

/** A key pair counts as one key. Keys that back KMS keys are evaluated by the KMS rules. */
export const seemsUnused = ({ keys }: ClusterFacts, key: HsmKeyFacts): boolean => {
  const other = keys.get(key.otherHalf ?? 0)
  // A public key is mostly read and used outside the HSMs, which no log shows.
  if (key.isDeleted || isPublic(key) || key.kmsArn !== undefined) return false
  return key.lastUse === undefined && key.exports.length === 0 && other?.lastUse === undefined
}

const unused = (cluster: ClusterFacts, key: HsmKeyFacts): Finding => {
  const { CKA_DESTROYABLE, CKA_MODIFIABLE } = key.mutable
  const text = 'If nothing needs it, delete it. That cannot be undone.'
  const approval = key.fixed.quorum === undefined ? '' : ' --approval approval.json'
  const freeing = CKA_DESTROYABLE ? [] : [`${setAttribute(key, 'destroyable', true)}${approval}`]
  const lines = [...freeing, `key delete ${filterOf(key)}`]
  const never = { text: 'It has destroyable and modifiable false, so it stays. Accept the finding.', commands: [] }
  return finding('unused-key', hsmKeySubject(cluster, key), {
    message: `No program has used the key ${hsmKeyName(key)} since it was created.`,
    who: `its users: ${listText([key.owner, ...sharedWith(key)])}`,
    evidence: [evidenceOf(key.made, originText(key))],
    mend:
      CKA_DESTROYABLE || CKA_MODIFIABLE
        ? cloudhsmFix(cluster, loginOf(cluster, 'crypto-user', key.owner), text, lines)
        : never,
  })
}

/** The findings about the keys that a cluster holds. */
export const hsmKeyFindings = (
  context: RuleContext,
  unsafeWrapsOf: UnsafeWraps,
  skipsUnused: boolean,
): ReadonlyArray<Finding> => {
  const { cluster } = context
  const all = [...cluster.keys.values()]
  const trusted = all.filter(({ isDeleted, mutable }) => !isDeleted && mutable.CKA_TRUSTED)
  const paths = extractionPaths(context, trusted)

  const exposure = (key: HsmKeyFacts): ReadonlyArray<Finding> => {
    if (isReadable(key, key.mutable)) return [readable(cluster, key)]
    if (isExposed(key)) return [extractable(cluster, key)]
    if (!key.mutable.CKA_EXTRACTABLE) return []
    const owner = { username: key.owner, role: 'crypto-user' }
    const isOpen = (path: ExtractionPath): boolean => wrapRefusal(key, path.trusted, owner) === undefined
    const path = paths.get(key.owner)?.find(isOpen) ?? paths.get('')?.find(isOpen)
    return path === undefined ? [] : [throughTrusted(cluster, key, path)]
  }
  const past = (key: HsmKeyFacts): ReadonlyArray<Finding> => {
    const reads = key.exports.filter(({ under }) => under === undefined)
    if (reads.length > 0) return [readInTheClear(cluster, key, reads)]
    const unsafe = unsafeWrapsOf(key)
    if (unsafe.length > 0) return [exported(cluster, key, unsafe)]
    const ofOrigin = exportedAsSessionKey(cluster, key, unsafeWrapsOf)
    if (ofOrigin !== undefined) return [ofOrigin]
    return isExposed(key) ? [] : onceExtractable(cluster, key)
  }
  const secrets = all.filter((key) => !key.isDeleted && !isPublic(key))
  return [
    ...secrets.flatMap((key) => [...exposure(key), ...past(key)]),
    ...trusted.flatMap((key) => trustedKeyFindings(context, key)),
    ...secrets
      .filter((key) => !skipsUnused && key.hasAllUses && seemsUnused(cluster, key))
      .map((key) => unused(cluster, key)),
  ]
}
