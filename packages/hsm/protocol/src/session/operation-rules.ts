import type { Bodies } from './body-codec.ts'

/**
 * The minimum privilege for an operation. `anybody`: no session is needed. `session`: a session, without a login. `user`: any role. The
 * domain rules restrict this further: a key has an owner, a password belongs to one user.
 */
export type Asker = 'anybody' | 'session' | 'user' | 'crypto-user' | 'admin'

/**
 * How a resent request is handled. `recomputed`: the HSM executes it again. `remembered`: the channel repeats its first response to that
 * request id. `logged`: the request also has a command id, which the HSM's log stores, so a retry on another channel or after a restart
 * gets the first response too.
 */
export type Retry = 'recomputed' | 'remembered' | 'logged'

/**
 * The kind of work for the crypto processor. An HSM type has a rate for each kind. `private-key` and `public-key`: the
 * rate depends on the type and size of the key. `object`: certificates have a slower rate than keys.
 */
export type Cost =
  | 'none'
  | 'private-key'
  | 'public-key'
  | 'symmetric'
  | 'secret-key'
  | 'key-pair'
  | 'password'
  | 'management'
  | 'object'
  | 'certificate'

/** `open`: the HSM accepts clients. `serving`: it has also compared its keys with its peers. */
export type Phase = 'open' | 'serving'

/** The properties of an operation, other than its body codecs. */
export type OperationRules = Readonly<{
  /** The operation's number in a frame: one byte. */
  code: number
  asker: Asker
  retry: Retry
  cost: Cost
  phase: Phase
  /** The request has a password or the clear value of a key. Client and HSM wipe the body, and nothing logs it. */
  isSecret: boolean
}>

/** One row of the table of operations. */
export const row = <Request, Reply, A extends Asker>(
  code: number,
  { request, reply }: Bodies<Request, Reply>,
  asker: A,
  retry: Retry,
  cost: Cost,
  phase: Phase,
  secrecy: 'plain' | 'secret' = 'plain',
): Bodies<Request, Reply> & OperationRules & Readonly<{ asker: A }> => ({
  code,
  request,
  reply,
  asker,
  retry,
  cost,
  phase,
  isSecret: secrecy === 'secret',
})
