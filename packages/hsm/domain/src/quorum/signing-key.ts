import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'

/**
 * A user's public signing key, as the SubjectPublicKeyInfo of an RSA-2048 key held outside the HSM. It verifies quorum approvals and, with
 * `mfa`, a signature at each login. One key serves both purposes ("Quorum authentication and MFA").
 */
export const SigningKey = t.strict({ publicKey: Base64Codec, mfa: t.boolean })
export type SigningKey = t.TypeOf<typeof SigningKey>
