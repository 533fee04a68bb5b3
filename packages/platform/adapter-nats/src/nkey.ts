import { nkeys } from '@nats-io/transport-node'

/** Generates the secret seed (`SU…`) of a new NATS user. */
export const newNkeySeed = (): string => new TextDecoder().decode(nkeys.createUser().getSeed())

/** The public key (`U…`) that identifies the user in the server's configuration. Throws if `seed` is invalid. */
export const nkeyOf = (seed: string): string => nkeys.fromSeed(new TextEncoder().encode(seed)).getPublicKey()
