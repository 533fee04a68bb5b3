/** The keys are the names by which the load generators in `native/` know the operations. */
export const BREADTH_OPERATIONS = {
  'p256-sign-digest': 'P-256, sign a digest',
  'p256-verify-digest': 'P-256, verify a digest',
  'p521-verify-digest': 'P-521, verify a digest',
  'p256-sign': 'P-256, sign a message',
  'p256-verify': 'P-256, verify a message',
  'ed25519-sign': 'Ed25519, sign',
  'ed25519-verify': 'Ed25519, verify',
  'ml-dsa-sign': 'ML-DSA-65, sign',
  'ml-dsa-verify': 'ML-DSA-65, verify',
  'rsa-sign': 'RSA-2048, sign',
  'rsa-verify': 'RSA-2048, verify',
  'aes-ecb': 'AES-ECB',
  'aes-cbc': 'AES-CBC',
  'aes-cbc-stream': 'AES-CBC, cipher stream',
  'aes-gcm': 'AES-GCM',
  hmac: 'HMAC-SHA256',
  cmac: 'AES-CMAC',
  sha256: 'SHA-256',
  wrap: 'AES key wrap',
  unwrap: 'AES key unwrap',
  ecdh: 'ECDH on P-256',
  attribute: 'read an attribute',
  list: 'list keys with labels',
} as const

export const CALLER_NAMES = {
  ownModule: 'own module',
  p11Kit: 'p11-kit',
  java: 'Java',
  nodeClient: 'hsmlab/client',
  softHsm: 'SoftHSM2',
  softHsmInProcess: 'SoftHSM2 in process',
  nodeCrypto: 'node:crypto',
  doFinal: 'doFinal',
} as const

export type BreadthOperation = keyof typeof BREADTH_OPERATIONS
export type CallerName = keyof typeof CALLER_NAMES
export type BreadthClient = Extract<CallerName, 'ownModule' | 'p11Kit' | 'java' | 'nodeClient'>
export type Baseline = Exclude<CallerName, BreadthClient>
type Baselines = readonly [Baseline, ...ReadonlyArray<Baseline>]

/** One operation of one size. The first of `baselines` that can perform it is measured. */
export type BreadthCase = readonly [
  operation: BreadthOperation,
  size: number,
  clients: ReadonlyArray<BreadthClient>,
  baselines?: Baselines,
]

/** Older versions of p11-kit pass only a few of SoftHSM2's mechanisms over their socket. */
export const DEFAULT_BASELINES: Baselines = ['softHsm', 'softHsmInProcess']

const SMALL = 32
/** Just under CloudHSM's limit for AES-GCM, MACs and Ed25519. */
const MEDIUM = 16_000
const LARGE = 2 ** 20

/** Listings come last, because their keys slow SoftHSM2 down. */
export const BREADTH_CASES: ReadonlyArray<BreadthCase> = [
  ['p256-sign-digest', SMALL, ['ownModule', 'p11Kit', 'java', 'nodeClient']],
  ['p256-verify-digest', SMALL, ['ownModule', 'p11Kit', 'nodeClient']],
  ['p521-verify-digest', 64, ['ownModule']],
  ['p256-sign', SMALL, ['ownModule', 'java', 'nodeClient']],
  ['p256-sign', LARGE, ['ownModule', 'java', 'nodeClient']],
  ['p256-verify', SMALL, ['ownModule', 'java']],
  ['p256-verify', LARGE, ['ownModule', 'nodeClient']],
  ['ed25519-sign', SMALL, ['ownModule', 'java', 'nodeClient']],
  ['ed25519-sign', MEDIUM, ['ownModule']],
  ['ed25519-verify', SMALL, ['ownModule']],
  ['ml-dsa-sign', SMALL, ['ownModule', 'java'], ['nodeCrypto']],
  ['ml-dsa-sign', LARGE / 2, ['ownModule'], ['nodeCrypto']],
  ['ml-dsa-verify', SMALL, ['ownModule'], ['nodeCrypto']],
  ['rsa-sign', SMALL, ['ownModule', 'p11Kit', 'java', 'nodeClient']],
  ['rsa-sign', LARGE, ['ownModule', 'p11Kit']],
  ['rsa-verify', SMALL, ['ownModule']],
  ['aes-ecb', SMALL, ['ownModule', 'p11Kit']],
  ['aes-ecb', LARGE, ['ownModule', 'p11Kit']],
  ['aes-cbc', LARGE, ['ownModule', 'java']],
  ['aes-cbc-stream', MEDIUM, ['java'], ['doFinal']],
  ['aes-cbc-stream', LARGE, ['java'], ['doFinal']],
  ['aes-gcm', SMALL, ['ownModule', 'java', 'nodeClient']],
  ['aes-gcm', MEDIUM, ['ownModule', 'nodeClient']],
  ['hmac', SMALL, ['ownModule', 'p11Kit', 'java', 'nodeClient']],
  ['hmac', MEDIUM, ['ownModule']],
  ['cmac', SMALL, ['ownModule']],
  ['cmac', MEDIUM, ['ownModule']],
  ['sha256', SMALL, ['ownModule']],
  ['sha256', LARGE, ['ownModule', 'p11Kit']],
  ['wrap', SMALL, ['ownModule', 'java', 'nodeClient']],
  ['unwrap', SMALL, ['ownModule', 'nodeClient']],
  ['ecdh', SMALL, ['ownModule']],
  ['attribute', 7, ['ownModule', 'p11Kit']],
  ['list', 10, ['ownModule', 'nodeClient']],
  ['list', 300, ['ownModule', 'p11Kit', 'nodeClient']],
]
