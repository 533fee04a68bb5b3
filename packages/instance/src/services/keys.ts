import * as t from 'io-ts'
import { listenerPublicKey } from '@hsmlab/adapter-node'
import { type Base64, Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import type { AvailabilityZone } from '@hsmlab/domain'
import { KeyPair } from '@hsmlab/operator-api'
import type { Random } from '@hsmlab/ports'
import type { Service } from './service.ts'

const SECRET_BYTES = 32

/** The kinds of secrets that a service can own. */
const secretCodecs = {
  /** Ed25519: signs documents that other services verify. */
  signingKey: KeyPair,
  /** X25519: authenticates the service on the control channel. */
  channelKey: KeyPair,
  /** X25519: authenticates the service in calls from the region to other services. */
  callKey: KeyPair,
  /** Authenticates the records of its log. */
  logMacKey: Base64Codec,
  /** Backups are encrypted under these two. All hsm-nodes have the same. */
  manufacturerKey: Base64Codec,
  awsKey: Base64Codec,
  /** Ed25519: the key of the client proxy's TLS listener is derived from it. */
  doorKey: KeyPair,
  /** The Region's root key, which encrypts the secrets of KMS. */
  rootKey: Base64Codec,
}
export type SecretName = keyof typeof secretCodecs
const SHARED: ReadonlyArray<SecretName> = ['manufacturerKey', 'awsKey']
/** Key files of earlier versions lack these secrets. They are generated when such a file is opened. */
const ADDED: ReadonlyArray<SecretName> = ['rootKey', 'doorKey', 'callKey']

const Secrets = t.exact(t.partial(secretCodecs))
export type Secrets = t.TypeOf<typeof Secrets>

/** A codec for the named secrets in a key file. */
export const SecretsIn = (names: ReadonlyArray<SecretName>): t.Type<Secrets, unknown> =>
  new t.Type<Secrets, unknown>(
    'Secrets',
    Secrets.is,
    (value, context) => {
      const read = Secrets.validate(value, context)
      const isWhole = (secrets: Secrets): boolean =>
        names.every((name) => secrets[name] !== undefined || ADDED.includes(name))
      if (read._tag === 'Left' || isWhole(read.right)) return read
      return t.failure(value, context)
    },
    Secrets.encode,
  )

/** The dependencies for generating the secrets of one instance. */
export type KeyGenerationDeps = Readonly<{ primitives: Pick<Primitives, 'ed25519' | 'x25519'>; random: Random }>

type RawKeyPair = Readonly<{ privateKey: Uint8Array; publicKey: Uint8Array }>
const textOf = ({ privateKey, publicKey }: RawKeyPair): KeyPair => ({
  privateKey: toBase64(privateKey),
  publicKey: toBase64(publicKey),
})

export const rawPair = ({ privateKey, publicKey }: KeyPair): RawKeyPair => ({
  privateKey: fromBase64(privateKey),
  publicKey: fromBase64(publicKey),
})

const draw = ({ primitives, random }: KeyGenerationDeps, name: SecretName): Secrets => {
  switch (name) {
    case 'signingKey':
      return { signingKey: textOf(primitives.ed25519.generate()) }
    case 'doorKey':
      return { doorKey: textOf(primitives.ed25519.generate()) }
    case 'channelKey':
    case 'callKey':
      return { [name]: textOf(primitives.x25519.generate()) }
    default:
      return { [name]: toBase64(random.bytes(SECRET_BYTES)) }
  }
}

/** Generates the secrets of a new service. `sibling`: the secrets of the same service in another zone. */
export const drawSecrets = (
  drawing: KeyGenerationDeps,
  { secrets }: Service,
  sibling: Secrets | undefined,
): Secrets => {
  const drawn = secrets.map((name) =>
    sibling !== undefined && SHARED.includes(name) ? { [name]: sibling[name] } : draw(drawing, name),
  )
  return Object.assign({}, ...drawn) as Secrets
}

/** Whether secrets are missing, because an earlier version wrote the key file. */
export const lacksSecrets = ({ secrets }: Service, kept: Secrets): boolean =>
  secrets.some((name) => kept[name] === undefined)

/** Whether these secrets predate the service's first log. `callKey` does not count, because it was added after all logs. */
export const isOlderThanLogs = ({ secrets }: Service, kept: Secrets): boolean =>
  secrets.some((name) => name !== 'callKey' && kept[name] === undefined)

/** The public keys that the services of an instance share with each other. */
export type Others = Readonly<{
  signingKeyOf: (service: string) => Base64
  channelKeyOf: (service: string) => Base64
  callKeyOf: (service: string) => Base64
  listenerKeyOf: (service: string) => Base64
  /** One for each zone. */
  hsmNodes: ReadonlyArray<Readonly<{ availabilityZone: AvailabilityZone; publicKey: Base64 }>>
}>

export const othersOf = (secrets: ReadonlyMap<Service, Secrets>): Others => {
  const pairOf = (key: 'signingKey' | 'channelKey' | 'callKey' | 'doorKey', service: string): KeyPair => {
    const found = [...secrets].find(([{ name }]) => name === service)?.[1][key]
    if (found === undefined) throw new Error(`${service} has no ${key}: its entry in the list of services names none`)
    return found
  }
  const keyOf = (key: 'signingKey' | 'channelKey' | 'callKey') => (service: string) => pairOf(key, service).publicKey
  const hsmNodes = [...secrets].flatMap(([{ zone }, { channelKey }]) =>
    zone === undefined || channelKey === undefined ? [] : [{ availabilityZone: zone, publicKey: channelKey.publicKey }],
  )
  return {
    signingKeyOf: keyOf('signingKey'),
    channelKeyOf: keyOf('channelKey'),
    callKeyOf: keyOf('callKey'),
    listenerKeyOf: (service) => toBase64(listenerPublicKey(fromBase64(pairOf('doorKey', service).privateKey))),
    hsmNodes,
  }
}
