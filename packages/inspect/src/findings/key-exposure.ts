import { type MutableAttributes, rulesOfType } from '@hsmlab/domain/hsm'
import { handleText } from '../keys/hsm-key.ts'
import type { ClusterFacts, HsmKeyFacts } from './facts.ts'
import type { Evidence, Remediation } from './finding.ts'
import { approvedFix, loginOf, newKeyFix } from './fixes.ts'
import { evidenceOf } from './texts.ts'

type Attributes = Pick<HsmKeyFacts, 'fixed' | 'mutable'>

export const isPublic = ({ fixed }: HsmKeyFacts): boolean => fixed.CKA_CLASS === 'CKO_PUBLIC_KEY'

/** Whether C_GetAttributeValue gives the key's value, with these attributes. */
export const isReadable = ({ fixed }: Attributes, { CKA_EXTRACTABLE }: MutableAttributes): boolean =>
  fixed.CKA_CLASS === 'CKO_SECRET_KEY' && !fixed.CKA_SENSITIVE && CKA_EXTRACTABLE

/** Whether its owner gets the key's value without any trusted key, with these attributes. */
export const isExposed = (key: Attributes, mutable = key.mutable): boolean =>
  isReadable(key, mutable) || (mutable.CKA_EXTRACTABLE && !mutable.CKA_WRAP_WITH_TRUSTED)

const ORIGINS = { import: 'imported', unwrap: 'unwrapped', derive: 'derived', copy: 'copied' } as const

export const originText = ({ origin, fixed }: HsmKeyFacts): string =>
  origin === undefined ? (fixed.CKA_LOCAL ? 'generated' : 'imported') : ORIGINS[origin]

/** The first record after which the key's attributes were so. `state`: that in words. */
export const firstWith = (
  key: HsmKeyFacts,
  isSo: (mutable: MutableAttributes) => boolean,
  state: string,
): ReadonlyArray<Evidence> => {
  const index = key.versions.findIndex(({ mutable }) => isSo(mutable))
  const version = key.versions[index]
  if (version === undefined) return []
  return [evidenceOf(version, `${index === 0 ? `${originText(key)} with` : 'changed to'} ${state}`)]
}

export const filterOf = ({ handle }: HsmKeyFacts): string => `--filter key-reference=${handleText(handle)}`

export const setAttribute = (key: HsmKeyFacts, name: string, value: boolean): string =>
  `key set-attribute ${filterOf(key)} --name ${name} --value ${value}`

/** Commands of the key's owner that change it. */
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

/** Makes the key unextractable. `undefined`: HSMs of the cluster's type cannot. */
export const sealingFix = (cluster: ClusterFacts, key: HsmKeyFacts, text: string): Remediation | undefined => {
  if (!key.mutable.CKA_MODIFIABLE) return newKeyFix('The key has modifiable false.')
  if (rulesOfType(cluster.hsmType).settled.includes('CKA_EXTRACTABLE')) return undefined
  return ownerFix(cluster, key, text, [setAttribute(key, 'extractable', false)])
}

/** Only its owner takes a key out. But an admin can set the owner's password. */
export const ownerText = ({ owner, fixed }: HsmKeyFacts): string => {
  const approvals = fixed.quorum === undefined ? '' : `, with ${fixed.quorum.manage} approvals for a wrap`
  return `${owner}, who owns it${approvals}; any program with that password; an admin who sets that password`
}
