/**
 * Issues JWTs, and rotates their keys. The HSMs hold the only state, so any number of replicas agree: a key's label has the time of its
 * creation, and that time decides when the key is used and expires.
 */
import { randomUUID } from 'node:crypto'
import { type Hsm, HsmError, type PublicKey } from './hsm.ts'

const MINUTE = 60_000
/** Each replica must call `maintain` this often. */
export const MAINTENANCE_MILLIS = MINUTE
/** A new key is published for this long before it signs, so that all replicas and the caches of verifiers have it. */
const PUBLISH_MILLIS = 15 * MINUTE
const TOKEN_SECONDS = 15 * 60
/** A replaced key stays published for this long, which covers its last tokens and a replica that is late. */
const KEEP_MILLIS = 60 * MINUTE
const LABEL = /^jwt-(\d{4}-\d\d-\d\dT[\d:.]+Z)$/

type SigningKey = PublicKey & Readonly<{ activeFrom: number }>

const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')

const isExpired = (_: SigningKey, index: number, keys: SigningKey[]): boolean =>
  Date.now() >= (keys[index + 1]?.activeFrom ?? Infinity) + KEEP_MILLIS

export class Tokens {
  readonly #hsm: Hsm
  readonly #issuer: string
  /** Oldest first. */
  #keys: SigningKey[] = []
  /** The time in the label of a key that is still to be created. */
  #rotationTime: number | undefined
  #maintenance: Promise<void> | undefined

  constructor(hsm: Hsm, issuer: string) {
    this.#hsm = hsm
    this.#issuer = issuer
  }

  get jwks(): { keys: Record<string, unknown>[] } {
    const keys = this.#keys.filter((...entry) => !isExpired(...entry))
    return {
      keys: keys.map(({ id, key }) => ({ ...key.export({ format: 'jwk' }), kid: id, alg: 'ES256', use: 'sig' })),
    }
  }

  /** True while a rotation waits for the cluster, which creates no keys with fewer than two HSMs. */
  get isRotating(): boolean {
    return this.#rotationTime !== undefined
  }

  async issue(subject: string): Promise<string> {
    const key = this.#findSigningKey()
    if (!key) throw new HsmError('no-such-key', 'There is no signing key. Create the first one with POST /keys.')
    const now = Math.floor(Date.now() / 1000)
    const claims = { iss: this.#issuer, sub: subject, iat: now, exp: now + TOKEN_SECONDS, jti: randomUUID() }
    const input = `${encode({ alg: 'ES256', typ: 'JWT', kid: key.id })}.${encode(claims)}`
    return `${input}.${(await this.#hsm.sign(key, input)).toString('base64url')}`
  }

  /** Creates a key. If that fails, each later `maintain` tries again. */
  async rotate(): Promise<void> {
    this.#rotationTime ??= Date.now()
    while (this.isRotating) await this.maintain()
  }

  /** Reads the keys that other replicas have created. It also finishes a rotation, which deletes the expired keys. */
  maintain(): Promise<void> {
    return (this.#maintenance ??= this.#runMaintenance().finally(() => (this.#maintenance = undefined)))
  }

  async #runMaintenance(): Promise<void> {
    // After a long outage, a key with the old time would sign before it has been published.
    if (this.#rotationTime && Date.now() - this.#rotationTime > 2 * MAINTENANCE_MILLIS) this.#rotationTime = Date.now()
    const time = this.#rotationTime
    if (time) await this.#hsm.ensureKeyPair(`jwt-${new Date(time).toISOString()}`)
    await this.load()
    if (!time) return
    this.#rotationTime = undefined
    for (const key of this.#keys.filter(isExpired)) await this.#hsm.deleteKeyPair(key)
  }

  async load(): Promise<void> {
    this.#keys = (await this.#hsm.listKeyPairs('jwt-'))
      .map((key) => ({ ...key, activeFrom: Date.parse(LABEL.exec(key.label)?.[1] ?? '') + PUBLISH_MILLIS }))
      .filter(({ id, activeFrom }) => id !== '' && !Number.isNaN(activeFrom))
      .toSorted((a, b) => a.activeFrom - b.activeFrom || a.id.localeCompare(b.id))
  }

  /** The first key of a new deployment signs at once. */
  #findSigningKey(): SigningKey | undefined {
    return this.#keys.findLast(({ activeFrom }) => activeFrom <= Date.now()) ?? this.#keys[0]
  }
}
