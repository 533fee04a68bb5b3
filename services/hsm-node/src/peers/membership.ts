import { canonicalJson, decodeJson, utf8Bytes } from '@hsmlab/base'
import type { HsmIdentity, HsmState } from '@hsmlab/domain/hsm'
import { HsmHello, Membership } from '@hsmlab/protocol'

/** `undefined`: the text is not a valid membership. */
export const readMembership = (document: string): Membership | undefined => decodeJson(Membership, document)

/** The greeting by which a proxy verifies this HSM; `undefined` while a part of it is missing. */
export const helloOf = (
  { clusterId, hsmId, staticKey }: HsmIdentity,
  { clusterCertificate, staticSignature, membership }: HsmState,
): Uint8Array | undefined => {
  if (clusterCertificate === undefined || staticSignature === undefined || membership === undefined) return undefined
  const { document, signature } = membership
  const hello = {
    clusterId,
    hsmId,
    clusterCertificate,
    staticKey,
    staticSignature,
    membership: { document, signature },
  }
  return utf8Bytes(canonicalJson(HsmHello.encode(hello)))
}
