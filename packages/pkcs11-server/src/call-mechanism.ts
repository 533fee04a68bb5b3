import type { MechanismParameter } from '@hsmlab/pkcs11'

/**
 * The mechanism in a program's call. `other` is a parameter that no mechanism of the HSM accepts. `returnsParameter` means that the wire
 * protocol can write back into the program's parameter, so the HSM can generate the IV of a CKM_AES_GCM encryption.
 */
export type CallMechanism = Readonly<{
  type: number
  parameter: MechanismParameter | Readonly<{ _tag: 'other'; fields: ReadonlyArray<number | Uint8Array> }>
  returnsParameter?: boolean
}>
