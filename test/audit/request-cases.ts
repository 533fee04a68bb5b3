import type { AuditedOperation, HSM_REQUEST_CLASSES } from '@hsmlab/protocol'

/**
 * One call of a client: its user, its arguments, and the lines that the audit must show for it, as `KIND WHAT: KEY`. The call must fail if
 * and only if a line is a refusal. alice owns the keys `kek`, `open` (readable) and `sealed`, and shares them with bob.
 */
export type RequestCase = readonly [user: string, call: string, ...lines: ReadonlyArray<Line>]

type Use = 'sign' | 'verify' | 'encrypt' | 'decrypt' | 'wrap' | 'login'
type Line =
  `${'change' | 'export' | 'use'} ${string}` | `${'refusal' | 'failure'} ${AuditedOperation | Use}${'' | `: ${string}`}`

type Cases = Readonly<Partial<Record<'cli' | 'pkcs11' | 'java', ReadonlyArray<RequestCase>>>>
type Classes = typeof HSM_REQUEST_CLASSES
type OfInterest = { [Name in keyof Classes]: Classes[Name]['auditClass'] extends 'none' ? never : Name }[keyof Classes]

const key = (label: string): string => `--filter attr.label=${label}`
const wrap = (label: string): string =>
  `key wrap aes-no-pad --payload-filter attr.label=${label} --wrapping-filter attr.label=kek`
const user = (name: string): string => `--username ${name} --role crypto-user`
const CLONE = '--source-cluster-id CLUSTER --destination-cluster-id CLUSTER'
const QUORUM = 'quorum token-sign'
const REGISTER = 'user change-quorum token-sign register --public-key admin.pub --signed-token'

/** The cases of every request that is of interest to an auditor. They run in this order. */
export const REQUEST_CASES: Readonly<Record<OfInterest, Cases>> = {
  sign: {
    pkcs11: [
      ['bob', 'sign kek', 'use sign: kek'],
      ['bob', 'sign sealed', 'refusal sign: sealed'],
    ],
  },
  verify: {
    pkcs11: [
      ['alice', 'verify kek', 'use sign: kek', 'use verify: kek'],
      ['alice', 'verify sealed', 'use sign: kek', 'refusal verify: sealed'],
    ],
  },
  encrypt: {
    pkcs11: [
      ['bob', 'encrypt kek', 'use encrypt: kek'],
      ['bob', 'encrypt sealed', 'refusal encrypt: sealed'],
    ],
    java: [
      ['bob', 'encrypt kek', 'use encrypt: kek'],
      ['bob', 'encrypt sealed', 'refusal encrypt: sealed'],
    ],
  },
  decrypt: {
    pkcs11: [
      ['bob', 'decrypt kek', 'use decrypt: kek'],
      ['bob', 'decrypt sealed', 'refusal decrypt: sealed'],
    ],
  },
  generateKey: {
    cli: [
      ['alice', 'key generate-symmetric aes --label of-cli --key-length-bytes 32', 'change generated: of-cli'],
      ['admin', 'key generate-symmetric aes --label none --key-length-bytes 32', 'refusal generate a key'],
    ],
    pkcs11: [
      ['alice', 'generate 32', 'change generated: generated'],
      ['alice', 'generate 31', 'refusal generate a key'],
    ],
    java: [['alice', 'generate of-java', 'change generated: of-java']],
  },
  generateKeyPair: {
    pkcs11: [
      ['alice', 'pair p256', 'change generated: pair'],
      ['alice', 'pair unknown', 'refusal generate a key pair'],
    ],
  },
  createKey: {
    pkcs11: [
      ['alice', 'import 32', 'change imported: imported'],
      ['alice', 'import 31', 'refusal import a key'],
    ],
  },
  wrapKey: {
    cli: [
      ['alice', wrap('open'), 'export exported: open', 'use wrap: kek'],
      ['alice', wrap('sealed'), 'refusal export: sealed'],
    ],
    pkcs11: [
      ['alice', 'wrap open', 'export exported: open', 'use wrap: kek'],
      ['alice', 'length open'],
      ['bob', 'wrap open', 'refusal export: open'],
    ],
    java: [
      ['alice', 'wrap open', 'export exported: open', 'use wrap: kek'],
      ['alice', 'wrap sealed', 'refusal export: sealed'],
    ],
  },
  revealKey: {
    cli: [['alice', `key generate-file --encoding pem --path public.pem ${key('public')}`]],
    pkcs11: [
      ['alice', 'read open', 'export read in the clear: open'],
      // PyKCS11 repeats a query for the length that fails.
      ['alice', 'read sealed', 'refusal read in the clear: sealed', 'refusal read in the clear: sealed'],
      ['bob', 'read open', 'refusal read in the clear: open'],
    ],
    // The provider wraps the key under one that it has imported.
    java: [
      [
        'alice',
        'read open',
        'change imported: session keys',
        'export exported: open',
        'use wrap: session keys',
        'change deleted: session keys',
      ],
    ],
  },
  extractKey: { cli: [['bob', `key replicate ${key('open')} ${CLONE}`, 'refusal replicate: open']] },
  adoptKey: { cli: [['alice', `key replicate ${key('open')} ${CLONE}`]] },
  changeKey: {
    cli: [
      ['alice', `key share ${key('of-cli')} ${user('bob')}`, 'change shared: of-cli'],
      ['alice', `key set-attribute ${key('of-cli')} --name id --value 0x01`, 'change changed: of-cli'],
      ['bob', `key share ${key('of-cli')} ${user('user1')}`, 'refusal share: of-cli'],
      ['bob', `key unshare ${key('of-cli')} ${user('bob')}`, 'refusal unshare: of-cli'],
      ['bob', `key set-attribute ${key('of-cli')} --name id --value 0x02`, 'refusal change: of-cli'],
      ['alice', `key set-attribute ${key('sealed')} --name extractable --value true`, 'refusal change: sealed'],
      ['alice', `key share ${key('sealed')} --username admin --role admin`, 'refusal share: sealed'],
    ],
    pkcs11: [['alice', 'change sealed', 'refusal change: sealed']],
  },
  storeCertificate: {
    pkcs11: [
      ['alice', 'store', 'change stored a certificate'],
      ['alice', 'change certificate', 'change changed a certificate'],
      ['alice', 'read-only store', 'refusal store a certificate'],
      ['alice', 'read-only change certificate', 'refusal change a certificate'],
    ],
  },
  destroyKey: {
    cli: [
      ['bob', `key delete ${key('of-cli')}`, 'refusal delete: of-cli'],
      ['alice', `key delete ${key('of-cli')}`, 'change deleted: of-cli'],
    ],
    pkcs11: [
      ['bob', 'delete open', 'refusal delete: open'],
      ['alice', 'read-only delete open', 'refusal delete: open'],
      ['alice', 'delete generated', 'change deleted: generated'],
      ['alice', 'read-only delete certificate', 'refusal delete a certificate'],
      ['alice', 'delete certificate', 'change deleted a certificate'],
    ],
    java: [
      ['bob', 'delete open', 'refusal delete: open'],
      ['alice', 'delete of-java', 'change deleted: of-java'],
    ],
  },
  login: { cli: [['nobody', 'key list', 'refusal login']] },
  createUser: {
    cli: [
      ['admin', `user create ${user('carol')} --password password1`, 'change created a user'],
      ['bob', `user create ${user('dave')} --password password1`, 'refusal create a user'],
    ],
  },
  changePassword: {
    cli: [
      ['admin', `user change-password ${user('carol')} --password password2`, 'change changed a password'],
      ['bob', 'user change-password --username admin --role admin --password password2', 'refusal change a password'],
      ['', 'cluster activate --password password2', 'refusal activate the cluster'],
    ],
  },
  extractUser: { cli: [['bob', `user replicate ${user('carol')} ${CLONE}`, 'refusal replicate a user']] },
  adoptUser: { cli: [['admin', `user replicate ${user('carol')} ${CLONE}`, 'change replicated a user']] },
  deleteUser: {
    cli: [
      ['bob', `user delete ${user('carol')}`, 'refusal delete a user'],
      ['admin', `user delete ${user('carol')}`, 'change deleted a user'],
    ],
  },
  setQuorumValue: {
    cli: [['bob', `${QUORUM} set-quorum-value --service user --value 2`, 'refusal set a quorum value']],
  },
  setTokenTimeouts: {
    cli: [
      ['admin', `${QUORUM} set-timeout --generated 500`, 'change set the token timeouts'],
      ['bob', `${QUORUM} set-timeout --generated 500`, 'refusal set the token timeouts'],
    ],
  },
  registerQuorumKey: {
    cli: [
      ['admin', `${REGISTER} signed.token`, 'change registered a quorum key'],
      ['bob', `${REGISTER} forged.token`, 'refusal register a quorum key'],
    ],
  },
  issueToken: {
    cli: [['bob', `${QUORUM} generate --service user --token none.token`, 'refusal request a quorum token']],
  },
  approveToken: {
    cli: [['bob', `user delete ${user('user1')} --approval user.token`, 'refusal present quorum approvals']],
  },
  deleteTokens: {
    cli: [
      ['bob', `${QUORUM} delete --scope all`, 'refusal delete quorum tokens'],
      ['admin', `${QUORUM} delete --scope all`, 'change deleted quorum tokens'],
    ],
  },
  registerTrustAnchor: {
    cli: [
      ['bob', 'cluster mtls register-trust-anchor --path ca.crt', 'refusal register a trust anchor'],
      ['admin', 'cluster mtls register-trust-anchor --path ca.crt', 'change registered a trust anchor'],
    ],
  },
  setMtlsLevel: {
    cli: [
      ['bob', 'cluster mtls set-enforcement --level none', 'refusal set the mTLS enforcement'],
      ['admin', 'cluster mtls set-enforcement --level none'],
    ],
  },
  deregisterTrustAnchor: {
    cli: [
      ['bob', 'cluster mtls deregister-trust-anchor --certificate-reference 0x01', 'refusal deregister a trust anchor'],
      [
        'admin',
        'cluster mtls deregister-trust-anchor --certificate-reference 0x01',
        'change deregistered a trust anchor',
      ],
    ],
  },
}

/** With one HSM left, the key availability check refuses these calls. */
export const UNAVAILABLE_CASES: Cases = {
  cli: [
    ['alice', `key share ${key('open')} ${user('user1')}`, 'failure share: open'],
    ['alice', `key unshare ${key('open')} ${user('bob')}`, 'failure unshare: open'],
    ['alice', `key set-attribute ${key('open')} --name id --value 0x03`, 'failure change: open'],
    ['alice', `key delete ${key('open')}`, 'failure delete: open'],
    ['alice', wrap('open'), 'failure export: open'],
    ['alice', `key replicate ${key('open')} ${CLONE}`, 'failure replicate: open'],
    [
      'alice',
      `${QUORUM} generate --service key-usage --token none.token ${key('open')}`,
      'failure request a quorum token: open',
    ],
    [
      'alice',
      'crypto sign ecdsa --key-filter attr.label=private --hash-function sha256 --data AAAA',
      'failure sign: private',
    ],
  ],
  pkcs11: [
    // PKCS#11 denies this change in a healthy cluster too.
    ['alice', 'change open', 'refusal change: open'],
    ['alice', 'delete open', 'failure delete: open'],
    ['alice', 'wrap open', 'failure export: open'],
  ],
}

/** Calls that make only requests of no interest. */
export const QUIET_CASES: Cases = {
  cli: [
    'key list --verbose',
    'user list',
    'cluster hsm-info',
    `${QUORUM} list`,
    `${QUORUM} list-quorum-values`,
    'cluster mtls get-enforcement',
  ].map((call) => ['alice', call]),
  pkcs11: [['bob', 'browse']],
}
