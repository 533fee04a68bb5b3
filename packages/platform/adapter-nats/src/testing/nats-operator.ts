import { nkeys } from '@nats-io/transport-node'
import { newNkeySeed, nkeyOf } from '../nkey.ts'

type KeyPair = Readonly<{ getPublicKey: () => string; sign: (bytes: Uint8Array) => Uint8Array }>

/** A NATS operator with one account, as `nsc` would create it. */
export type NatsOperator = Readonly<{
  /** Lines for the server's configuration. */
  configuration: string
  /** Returns the .creds file of a new user. `expiresAtSeconds` is in seconds since 1970. */
  creds: (expiresAtSeconds?: number) => string
}>

const UNLIMITED = { subs: -1, data: -1, payload: -1 }

const encoded = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url')

const jwtOf = (issuer: KeyPair, sub: string, nats: object, exp = 0): string => {
  const claims = { iat: 1, exp, iss: issuer.getPublicKey(), sub, nats: { ...nats, version: 2 } }
  const signed = `${encoded({ typ: 'JWT', alg: 'ed25519-nkey' })}.${encoded(claims)}`
  return `${signed}.${Buffer.from(issuer.sign(new TextEncoder().encode(signed))).toString('base64url')}`
}

export const natsOperator = (): NatsOperator => {
  const operator: KeyPair = nkeys.createOperator()
  const system: KeyPair = nkeys.createAccount()
  const account: KeyPair = nkeys.createAccount()
  const preload = (key: KeyPair, limits: object): string =>
    `${key.getPublicKey()}: "${jwtOf(operator, key.getPublicKey(), { type: 'account', limits: { ...UNLIMITED, conn: -1, ...limits } })}"`
  return {
    configuration: `
      operator: "${jwtOf(operator, operator.getPublicKey(), { type: 'operator' })}"
      system_account: ${system.getPublicKey()}
      resolver: MEMORY
      resolver_preload { ${preload(system, {})}, ${preload(account, { disk_storage: -1, streams: -1, consumer: -1 })} }`,
    creds: (expiresAtSeconds) => {
      const seed = newNkeySeed()
      return [
        '-----BEGIN NATS USER JWT-----',
        jwtOf(account, nkeyOf(seed), { type: 'user', ...UNLIMITED }, expiresAtSeconds),
        '------END NATS USER JWT------',
        '',
        '-----BEGIN USER NKEY SEED-----',
        seed,
        '------END USER NKEY SEED------',
        '',
      ].join('\n')
    },
  }
}
