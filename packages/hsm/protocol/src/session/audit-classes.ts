import type { OperationName } from './operations.ts'

/** What a request means to an auditor. A `disclosure` lets key material leave the HSMs. `none` is of no interest. */
export type AuditClass = 'change' | 'use' | 'disclosure' | 'login' | 'none'

const row = <Class extends AuditClass, const Operations extends ReadonlyArray<string>>(
  auditClass: Class,
  reason: string,
  operations: Operations,
) => ({ auditClass, reason, operations })

/** A request whose results the log of key uses does not record as requests. */
const plain = <Class extends AuditClass>(auditClass: Class, reason: string) => row(auditClass, reason, [])

const COUNTED = 'computes with a key; the log of key uses counts results and refusals'
const READS = 'reads settings or attributes, and no key material'
const SESSION = 'manages a session; the login names its user'
const MASKED = 'moves a masked object, which only the HSMs of this cluster and of its clones can open'

/**
 * The class of every request that an HSM serves. `operations` are the ways in which a program can make the request. Each name is what a
 * refusal shows. The names are stored in the log of key uses, so they must never change.
 */
export const HSM_REQUEST_CLASSES = {
  sign: plain('use', COUNTED),
  verify: plain('use', COUNTED),
  encrypt: plain('use', COUNTED),
  decrypt: plain('use', COUNTED),
  random: plain('none', 'uses no key'),

  generateKey: row('change', 'creates a key', ['generate a key']),
  generateKeyPair: row('change', 'creates two keys', ['generate a key pair']),
  createKey: row('change', 'creates a key; an unwrap or a derivation is also a use of the other key', [
    'import a key',
    'copy',
  ]),
  wrapKey: row('disclosure', 'returns a key, encrypted under another one', ['export']),
  revealKey: row('disclosure', 'returns the value of a secret key; that of a public key is of no interest', [
    'read in the clear',
  ]),
  findKeys: plain('none', 'reads attributes; a search for a hidden key is counted as a miss'),
  getKey: plain('none', 'reads attributes; a request for a hidden key is counted as a miss'),
  keyDigest: plain('none', 'compares the keys of two HSMs'),
  extractKey: row('change', MASKED, ['replicate']),
  insertKey: plain('none', 'replicates a key within its cluster; the record belongs to the creation of the key'),
  adoptKey: row('change', MASKED, ['replicate']),
  changeKey: row('change', "changes a key's attributes or users", ['change', 'share', 'unshare']),
  destroyKey: row('change', 'deletes a key or a certificate', ['delete', 'delete a certificate']),
  storeCertificate: row('change', 'changes the certificate storage', ['store a certificate', 'change a certificate']),

  hsmInfo: plain('none', READS),
  membership: plain('none', READS),
  openSession: plain('none', SESSION),
  closeSession: plain('none', SESSION),
  endTag: plain('none', 'ends a PKCS#11 session; its session keys cannot outlive it'),
  login: plain('login', 'authenticates a user; the audit log records refusals too'),
  logout: plain('none', SESSION),

  listUsers: plain('none', READS),
  userChange: plain('none', 'reads the time of the last change of a user'),
  createUser: row('change', 'creates a user', ['create a user']),
  changePassword: row('change', "changes a user's credentials", ['change a password', 'activate the cluster']),
  deleteUser: row('change', 'deletes a user', ['delete a user']),
  extractUser: row('change', MASKED, ['replicate a user']),
  adoptUser: row('change', MASKED, ['replicate a user']),

  quorumPolicy: plain('none', READS),
  setQuorumValue: row('change', 'changes the number of approvals', ['set a quorum value']),
  setTokenTimeouts: row('change', 'changes how long an approval is valid', ['set the token timeouts']),
  challenge: plain('none', 'returns random bytes, which the next login or change of a password signs'),
  registerQuorumKey: row('change', 'lets a user approve requests', ['register a quorum key']),
  issueToken: row('change', 'creates a quorum token', ['request a quorum token']),
  approveToken: row('change', 'approves the next operation of a login', ['present quorum approvals']),
  listTokens: plain('none', READS),
  deleteTokens: row('change', 'deletes quorum tokens', ['delete quorum tokens']),

  mtlsPolicy: plain('none', READS),
  registerTrustAnchor: row('change', 'admits more clients', ['register a trust anchor']),
  deregisterTrustAnchor: row('change', 'admits fewer clients', ['deregister a trust anchor']),
  setMtlsLevel: row('change', 'changes whether clients need a certificate', ['set the mTLS enforcement']),

  certifyDoor: plain('none', "certifies hsmlab's own listener; no user can ask for it"),
} satisfies Record<OperationName, unknown>

type Rows = typeof HSM_REQUEST_CLASSES

/** A way to change something or to disclose a key. */
export type AuditedOperation = Rows[OperationName]['operations'][number]
