import { type Rejection, rejection, rejectionFor } from '@hsmlab/pkcs11'
import type { ObjectAttributes } from '../certificate/certificate-attributes.ts'
import { handleText } from '../identifiers.ts'
import type { KeyClass } from './attributes.ts'
import { cliName, keyName } from './key-name.ts'

/** The facts that decide whether a key's attributes can be changed, and by whom. */
export type HintedKey = Readonly<{
  attributes: ObjectAttributes
  handle?: number | undefined
  owner?: string
  hasQuorum?: boolean
}>

/** The half of a key pair that cannot perform the operation of a flag. */
const WRONG_HALF: Readonly<Record<string, KeyClass>> = {
  CKA_SIGN: 'CKO_PUBLIC_KEY',
  CKA_DECRYPT: 'CKO_PUBLIC_KEY',
  CKA_UNWRAP: 'CKO_PUBLIC_KEY',
  CKA_DERIVE: 'CKO_PUBLIC_KEY',
  CKA_VERIFY: 'CKO_PRIVATE_KEY',
  CKA_ENCRYPT: 'CKO_PRIVATE_KEY',
  CKA_WRAP: 'CKO_PRIVATE_KEY',
}

/** The command that changes an attribute. Without a handle, the user fills in the label. */
export const setAttributeCommand = (handle: number | undefined, name: string, value = 'true'): string => {
  const filter = handle === undefined ? 'attr.label=LABEL' : `key-reference=${handleText(handle)}`
  return `cloudhsm-cli key set-attribute --filter ${filter} --name ${name} --value ${value}`
}

/** Why no command can change this key, or `undefined` if one can. */
export const whyUnchangeable = ({ CKA_TOKEN, CKA_MODIFIABLE }: ObjectAttributes): string | undefined => {
  if (CKA_TOKEN === false) return 'A session key cannot be changed by other programs.'
  return CKA_MODIFIABLE === false ? 'A key with CKA_MODIFIABLE false cannot be changed.' : undefined
}

/** How to get a key whose `flag` is true. The hint names a command only if the key can be changed. */
export const flagHint = ({ attributes, handle, owner, hasQuorum }: HintedKey, flag: string): string => {
  const obstacle = whyUnchangeable(attributes)
  if (obstacle !== undefined) return `${obstacle} Create keys with ${flag} true.`
  const who = owner === undefined ? 'Its owner' : `Its owner ${owner}`
  const where = flag === 'CKA_DERIVE' ? ' on hsm2m.medium' : ''
  const approval = hasQuorum === true ? ", with the approval of the key's quorum" : ''
  return `${who} can change that${where}${approval}: ${setAttributeCommand(handle, cliName(flag))}`
}

/** How to get a trusted key. */
export const trustHint = ({ attributes, handle }: HintedKey): string => {
  if (attributes.CKA_CLASS === 'CKO_PRIVATE_KEY') return 'Only secret and public keys can be trusted.'
  const obstacle = whyUnchangeable(attributes)
  return obstacle === undefined
    ? `An admin runs: ${setAttributeCommand(handle, 'trusted')}`
    : `${obstacle} An admin can trust only a modifiable token key.`
}

/** The refusal of a key whose usage `flag`, such as CKA_SIGN, is false. */
export const usageRefusal = (key: HintedKey, flag: string): Rejection => {
  const { attributes } = key
  const code = 'CKR_KEY_FUNCTION_NOT_PERMITTED'
  if (attributes.CKA_CLASS !== WRONG_HALF[flag]) {
    return rejection(code, `The ${keyName(attributes)} has ${flag} false.`, flagHint(key, flag))
  }
  const [half, other] = attributes.CKA_CLASS === 'CKO_PUBLIC_KEY' ? ['public', 'private'] : ['private', 'public']
  const message = `The ${keyName(attributes)} is a ${half} key, which cannot ${cliName(flag)}.`
  return rejectionFor('wrong-half', code, message, `Use the other half of the pair, the ${other} key.`)
}
