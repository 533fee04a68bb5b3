import type { OperationName } from '@hsmlab/protocol'
import { storeCertificate } from './certificate-operations.ts'
import { changeKey } from './change-key.ts'
import { createKey } from './create-operations.ts'
import { decrypt, encrypt, random, sign, verify } from './crypto-operations.ts'
import { certifyListener } from './listener-operations.ts'
import { findKeys, getKey, keyDigest } from './find-operations.ts'
import { generateKey, generateKeyPair } from './generate-operations.ts'
import type { Handler } from './handler.ts'
import { hsmInfo, membership } from './info-operations.ts'
import { destroyKey, endTag, extractKey, insertKey } from './key-operations.ts'
import { deregisterTrustAnchor, mtlsPolicy, registerTrustAnchor, setMtlsLevel } from './mtls-operations.ts'
import { quorumPolicy, setQuorumValue, setTokenTimeouts } from './quorum-operations.ts'
import { adoptKey, adoptUser, extractUser } from './replicate-operations.ts'
import {
  changePassword,
  closeSession,
  createUser,
  deleteUser,
  listUsers,
  login,
  logout,
  openSession,
  userChange,
} from './session-operations.ts'
import { challenge, registerQuorumKey } from './signing-key-operations.ts'
import { approveToken, deleteTokens, issueToken, listTokens } from './token-operations.ts'
import { revealKey, wrapKey } from './wrap-operations.ts'

/** The HSM's handler for each operation. A missing operation is a compile error. */
export const HANDLERS: { readonly [Name in OperationName]: Handler<Name> } = {
  sign,
  verify,
  encrypt,
  decrypt,
  random,
  generateKey,
  generateKeyPair,
  createKey,
  wrapKey,
  revealKey,
  findKeys,
  getKey,
  keyDigest,
  extractKey,
  insertKey,
  adoptKey,
  changeKey,
  destroyKey,
  storeCertificate,
  hsmInfo,
  membership,
  openSession,
  closeSession,
  endTag,
  login,
  logout,
  listUsers,
  userChange,
  createUser,
  changePassword,
  deleteUser,
  extractUser,
  adoptUser,
  quorumPolicy,
  setQuorumValue,
  setTokenTimeouts,
  challenge,
  registerQuorumKey,
  issueToken,
  approveToken,
  listTokens,
  deleteTokens,
  mtlsPolicy,
  registerTrustAnchor,
  deregisterTrustAnchor,
  setMtlsLevel,
  certifyDoor: certifyListener,
}
