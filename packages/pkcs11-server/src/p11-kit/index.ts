export type { CallName, RequestOf, ResponseOf } from './calls.ts'
export { createP11KitClient, type P11KitClient } from './client.ts'
export type { Generation } from './dialect.ts'
export { type CallListener, servePkcs11 } from './serve.ts'
export { serverSwitch } from './server-switch.ts'

// The JCE provider duplicates these constants, and a test compares them.
export { CKU_EXPLICIT_USER } from '../connection/session-calls.ts'
export { CALLS, HANDSHAKE } from './calls.ts'
export { MODULE_GENERATION } from './dialect.ts'
export { FIRST_JOINED } from './joined-calls.ts'
export { NULL_MECHANISM } from './mechanism-codec.ts'
export { FIELD_TAGS, FORMS } from './module-mechanism.ts'
export { JAVA_SERVICES, REPORT } from './reported-refusal.ts'
