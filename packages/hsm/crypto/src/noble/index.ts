export { nobleBackend, nobleEngine } from './noble-engine.ts'
export { RSA_FIXTURES } from './rsa-fixtures.ts'
