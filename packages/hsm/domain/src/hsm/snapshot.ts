import * as t from 'io-ts'
import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, parseJson, quickDecoder } from '@hsmlab/base'
import { type KeyHandle, StampCodec, UsernameCodec } from '../identifiers.ts'
import { CertificateRecord } from '../certificate/certificate-record.ts'
import { KeyRecord, Tombstone } from '../key/key-record.ts'
import { MtlsPolicy } from '../mtls/mtls-policy.ts'
import { QuorumPolicy } from '../quorum/quorum-policy.ts'
import { HsmIdentityCodec, UserRecordCodec } from './codec.ts'
import type { HsmState } from './state.ts'

const optional = <A, O>(codec: t.Type<A, O>) => t.union([codec, t.undefined])

const CanonicalState = t.strict({
  certificates: optional(t.readonlyArray(CertificateRecord)),
  identity: optional(HsmIdentityCodec),
  phase: t.keyof({ BLANK: null, UNINITIALIZED: null, INITIALIZED: null, ACTIVE: null, ZEROIZED: null }),
  bootCounter: t.number,
  maskingKeyId: optional(t.string),
  sealedMaskingKey: optional(Base64Codec),
  sealedClusterKey: optional(Base64Codec),
  clusterCertificate: optional(t.string),
  trustAnchor: optional(t.string),
  staticSignature: optional(Base64Codec),
  membership: optional(t.strict({ document: t.string, signature: Base64Codec, version: t.number })),
  quorum: optional(QuorumPolicy),
  mtls: optional(MtlsPolicy),
  users: t.readonlyArray(UserRecordCodec),
  deletedUsers: optional(t.readonlyArray(t.strict({ username: UsernameCodec, changedAt: t.number }))),
  keys: t.UnknownArray,
  tombstones: t.UnknownArray,
  commands: t.unknown,
  reservedUpTo: t.number,
  lastStamp: optional(StampCodec),
})

/** A snapshot has thousands of these records, so they use the fast decoder. */
const decodeKey = quickDecoder(KeyRecord)
const decodeTombstone = quickDecoder(Tombstone)
const decodeCommands = quickDecoder(
  t.readonlyArray(t.strict({ commandId: t.string, type: t.string, handles: t.readonlyArray(t.number) })),
)

const byHandle = <A extends Readonly<{ handle: KeyHandle }>>(
  values: ReadonlyArray<unknown>,
  decode: (value: unknown) => E.Either<t.Errors, A>,
): Map<KeyHandle, A> | undefined => {
  const entries = new Map<KeyHandle, A>()
  for (const value of values) {
    const decoded = decode(value)
    if (E.isLeft(decoded)) return undefined
    entries.set(decoded.right.handle, decoded.right)
  }
  return entries
}

/** Decodes the output of `canonicalHsmState`. Returns `undefined` for any other text, and the log is then replayed from the start. */
export const readHsmSnapshot = (canonical: string): HsmState | undefined => {
  const decoded = CanonicalState.decode(parseJson(canonical))
  if (E.isLeft(decoded)) return undefined
  const { users, deletedUsers = [], certificates = [], ...rest } = decoded.right
  const keys = byHandle(rest.keys, decodeKey)
  const tombstones = byHandle(rest.tombstones, decodeTombstone)
  const commands = decodeCommands(rest.commands)
  if (keys === undefined || tombstones === undefined || E.isLeft(commands)) return undefined
  return {
    ...rest,
    users: new Map(users.map((user) => [user.username, user])),
    deletedUsers: new Map(deletedUsers.map(({ username, changedAt }) => [username, changedAt])),
    keys,
    certificates: new Map(certificates.map((record) => [record.handle, record])),
    tombstones,
    commands: new Map(commands.right.map(({ commandId, type, handles }) => [commandId, { type, handles }])),
  }
}
