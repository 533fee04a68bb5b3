/** Describes PKCS#11 calls for the list of calls. Of a call's arguments, it reads only handles, types, flags, labels and ids. */

import { fromBase64, utf8Text } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { CKA, CKM, nameOf, type Rejection } from '@hsmlab/pkcs11'
import type { CallDescription, CallError } from '@hsmlab/ports'
import type { Attribute, AttributeReadings, AttributeRoom } from './attribute.ts'
import { keyOfCall } from './call-key.ts'
import type { CallMechanism } from './call-mechanism.ts'
import type { CryptokiConnection } from './cryptoki-connection.ts'
import { attributeName, toKeyValue } from './keys/attribute-values.ts'

const WITHOUT_SESSION = /^C_(?:Initialize|Finalize|Get(?:Info|Slot|Token|Mechanism)|OpenSession|CloseAll)/
const WITH_MECHANISM = /^C_(?:(?!Find)\w+Init|GenerateKey(?:Pair)?|(?:Wrap|Unwrap|Derive)Key)$/
const ID_BYTES_MAX = 32
const STEP = /^C_(Encrypt|Decrypt|Digest|Sign|Verify)(?:Update|Final)?$/

export const callErrorOf = ({ _tag: code, message, reasonCode, cure, component, login }: Rejection): CallError => ({
  code,
  message,
  reasonCode,
  reason: { cause: login?.cause ?? message, cure, component },
})

const mechanismOf = (
  connection: CryptokiConnection,
  name: string,
  [session, second]: ReadonlyArray<unknown>,
): number | undefined => {
  if (name === 'C_GetMechanismInfo') return second as number
  if (WITH_MECHANISM.test(name)) return (second as CallMechanism | undefined)?.type
  const operation = STEP.exec(name)?.[1]?.toLowerCase()
  return operation === undefined ? undefined : connection.latestMechanism(session as number, operation)
}

/** A flag is named with its value, as are the class and the id, by which programs search. Any other value may be a secret. */
const attributeText = ({ type = 0, value }: Partial<Attribute>): string => {
  const name = nameOf(CKA, type)
  if (type === CKA.CKA_ID && value instanceof Uint8Array) return `${name}=${value.subarray(0, ID_BYTES_MAX).toHex()}`
  const known = attributeName(type)
  const decoded = known === undefined || value === undefined ? undefined : toKeyValue(known, value)
  return typeof decoded === 'boolean' || (known === 'CKA_CLASS' && typeof decoded === 'string')
    ? `${name}=${decoded}`
    : name
}

/** Call it before the call runs, which may destroy the key. */
export const describeCall = (
  connection: CryptokiConnection,
  name: string,
  values: ReadonlyArray<unknown>,
): CallDescription => {
  const [key, mechanism] = [keyOfCall(connection, name, values), mechanismOf(connection, name, values)]
  const template = (values.findLast(Array.isArray) ?? []) as ReadonlyArray<Partial<Attribute & AttributeRoom>>
  const isLengthQuery = name === 'C_GetAttributeValue' && template.every(({ room }) => room === undefined)
  const label =
    key === undefined
      ? template.find(({ type }) => type === CKA.CKA_LABEL)?.value
      : key.attributes.CKA_LABEL && fromBase64(key.attributes.CKA_LABEL)
  return {
    session: WITHOUT_SESSION.test(name) ? undefined : (values[0] as number),
    mechanism: mechanism === undefined ? undefined : nameOf(CKM, mechanism),
    key: (label instanceof Uint8Array && utf8Text(label)) || (key && handleText(key.handle)),
    detail: (isLengthQuery ? 'only the length: ' : '') + template.map(attributeText).join(','),
  }
}

/** Names the user of a refused call: the one who tried to log in, or else the session's. */
export const describeRefusal = (
  connection: CryptokiConnection,
  name: string,
  [session]: ReadonlyArray<unknown>,
  { login }: Rejection,
): CallDescription => ({
  caller: login?.caller ?? (WITHOUT_SESSION.test(name) ? undefined : connection.userOf(session as number)),
})

export const describeAnswer = (name: string, answer: unknown): CallDescription => {
  if (name === 'C_OpenSession') return { session: answer as number }
  if (Array.isArray(answer)) return { detail: `${answer.length} found` }
  if (typeof answer === 'number' && (STEP.test(name) || name === 'C_WrapKey'))
    return { detail: `only the length: ${answer}` }
  const refusal = name === 'C_GetAttributeValue' ? (answer as AttributeReadings).refusal : undefined
  return { error: refusal && callErrorOf(refusal) }
}
