import { DER, type DerValue, readDer } from './der.ts'

/** id-at-commonName, 2.5.4.3. */
const COMMON_NAME = '550403'
/** The subject follows the serial number, the algorithm, the issuer and the validity (RFC 5280, 4.1). */
const SUBJECT_INDEX = 4

const membersOf = (parent: DerValue | undefined): ReadonlyArray<DerValue> => {
  const members: DerValue[] = []
  for (let next = parent && readDer(parent.content); next !== undefined; next = readDer(next.rest)) members.push(next)
  return members
}

/** The common name of an X.509 certificate's subject, usually in UTF-8. `undefined` if there is none, or if this is no certificate. */
export const commonNameOf = (certificate: Uint8Array): Uint8Array | undefined => {
  const [signed] = membersOf(readDer(certificate))
  const subject = membersOf(signed).filter(({ tag }) => tag !== DER.context0)[SUBJECT_INDEX]
  const attributes = membersOf(subject).flatMap(membersOf).map(membersOf)
  const name = attributes.find(([type]) => type !== undefined && type.content.toHex() === COMMON_NAME)?.[1]
  return name?.content
}
