import type { MechanismParameter } from '@hsmlab/pkcs11'

/** Details of a parameter's C structure that CloudHSM's library refuses. Only hsmlab's own module reports them. */
export type ParameterLayout = Readonly<{ lacksIvBits?: true; pointsToEmptyLabel?: true }>

/**
 * The mechanism in a program's call. `other` is a parameter that no mechanism of the HSM accepts. `returnsParameter` means that the wire
 * protocol can write back into the program's parameter, so the HSM can generate the IV of a CKM_AES_GCM encryption.
 */
export type CallMechanism = Readonly<{
  type: number
  parameter:
    (MechanismParameter & ParameterLayout) | Readonly<{ _tag: 'other'; fields: ReadonlyArray<number | Uint8Array> }>
  returnsParameter?: boolean
  /** The client library has hashed the message with the mechanism's hash, and passes the digest in its place. */
  takesDigest?: true
}>
