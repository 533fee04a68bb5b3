/**
 * The signature algorithms that node:crypto lacks. They are exported without the rest of the engine, because every hsmlab thread loads them.
 */
export { ed25519phSign, ed25519phVerify } from './ed25519ph.ts'
export { mlDsaKeysOf, mlDsaSign, mlDsaVerify } from './ml-dsa.ts'
