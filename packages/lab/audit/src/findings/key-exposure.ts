import { handleText } from '@hsmlab/domain'
import { type MutableAttributes, rulesOfType } from '@hsmlab/domain/hsm'
import type { ClusterFacts, HsmKeyFacts, MaterialRef } from './facts.ts'
import type { Evidence, Remediation } from './finding.ts'
import { approvedFix, loginOf, newKeyFix } from './fixes.ts'
import { evidenceOf } from './texts.ts'

export const isPublic = ({ fixed }: HsmKeyFacts): boolean => fixed.CKA_CLASS === 'CKO_PUBLIC_KEY'

const ORIGINS = {
  generate: 'generated',
  import: 'imported',
  unwrap: 'unwrapped',
  derive: 'derived',
  copy: 'copied',
} as const

export const originOf = ({ origin, fixed }: HsmKeyFacts): keyof typeof ORIGINS =>
  origin ?? (fixed.CKA_LOCAL ? 'generate' : 'import')

export const originText = (key: HsmKeyFacts): string => ORIGINS[originOf(key)]

/** Names the copy that a record is about. Empty if it is about `key` itself. */
export const placeText = (key: HsmKeyFacts, { clusterId, handle }: MaterialRef): string =>
  `${handle === key.handle ? '' : ` as ${handleText(handle)}`}${clusterId === key.clusterId ? '' : ` in ${clusterId}`}`

/** The first record after which the attributes of the key, or else of a copy, matched. `state` describes the matching attributes. */
export const firstWith = (
  key: HsmKeyFacts,
  isSo: (mutable: MutableAttributes) => boolean,
  state: string,
): ReadonlyArray<Evidence> => {
  const index = key.versions.findIndex(({ mutable }) => isSo(mutable))
  const version = key.versions[index]
  if (version === undefined) {
    const other = key.materialVersions.find(({ mutable }) => isSo(mutable))
    return other === undefined ? [] : [evidenceOf(other, `had ${state}${placeText(key, other)}`)]
  }
  return [evidenceOf(version, `${index === 0 ? `${originText(key)} with` : 'changed to'} ${state}`)]
}

export const filterOf = ({ handle }: HsmKeyFacts): string => `--filter key-reference=${handleText(handle)}`

export const setAttribute = (key: HsmKeyFacts, name: string, value: boolean): string =>
  `key set-attribute ${filterOf(key)} --name ${name} --value ${value}`

/** A fix in which the key's owner changes the key. */
export const ownerFix = (
  cluster: ClusterFacts,
  key: HsmKeyFacts,
  text: string,
  lines: ReadonlyArray<string>,
): Remediation =>
  approvedFix(cluster, loginOf(cluster, 'crypto-user', key.owner), text, lines, {
    service: 'key-management',
    approvals: key.fixed.quorum?.manage ?? 0,
  })

/** A fix that makes the key unextractable. `undefined` if the cluster's HSM type does not support this. */
export const sealingFix = (cluster: ClusterFacts, key: HsmKeyFacts, text: string): Remediation | undefined => {
  if (!key.mutable.CKA_MODIFIABLE) return newKeyFix('The key has modifiable false.')
  if (rulesOfType(cluster.hsmType).settled.includes('CKA_EXTRACTABLE')) return undefined
  return ownerFix(cluster, key, text, [setAttribute(key, 'extractable', false)])
}

/** Only the owner can export a key, but an admin can reset the owner's password. */
export const ownerText = ({ owner, fixed }: HsmKeyFacts): string => {
  const approvals = fixed.quorum === undefined ? '' : `, with ${fixed.quorum.manage} approvals for a wrap`
  return `${owner}, who owns it${approvals}; any program with that password; an admin who sets that password`
}
