/**
 * The format of a backup: `MAGIC`, a public label, the wrapped key, and one or more encrypted parts.
 *
 * A full HSM has many megabytes of content. Encoding or decoding them in one step would stall all clients of the process, so each part is
 * a JSON document of its own, and other work runs between two parts. Every part has a slice of the long lists (`BackupEntries`). The first
 * part also has the rest of the content. Older versions wrote a single part of any size, which is still read.
 */

import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { Base64Codec, canonicalJson, parseJsonBytes, quickDecoder, utf8Bytes, utf8Text } from '@hsmlab/base'
import { openBackup, persistentBackupKey, sealBackup } from '@hsmlab/crypto'
import { BackupIdCodec, ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'
import { CertificateRecord, KeyRecord, MtlsPolicy, QuorumPolicy, Tombstone, UserRecordCodec } from '@hsmlab/domain/hsm'
import { joinInSlices, sleep } from '@hsmlab/ports'
import { byteReader, byteWriter } from '@hsmlab/protocol'
import type { HsmEnv } from '../device/hsm-env.ts'

const MAGIC = 'hsmlab backup 1\n'
const EPHEMERAL_KEY_SIZE = 32
/** The prefix that `byteWriter` gives a byte string. */
const LENGTH_SIZE = 4
/** Decoding a part takes a few milliseconds. The limit for keys also applies to certificates. */
export const PART_KEYS_MAX = 256
const PART_TOMBSTONES_MAX = 1024

/** The public label of a backup. It is authenticated with the ciphertext. */
export const BackupLabel = t.strict({
  backupId: BackupIdCodec,
  clusterId: ClusterIdCodec,
  hsmId: HsmIdCodec,
  maskingKeyId: t.string,
  /** The log position of the HSM at the time of the backup. */
  position: t.number,
})
export type BackupLabel = t.TypeOf<typeof BackupLabel>

/**
 * All users with their credentials, all token keys, and the cluster's own keys and certificates ("AWS CloudHSM cluster backups"). Each
 * user's `verifier` is unsealed, because the backup as a whole is encrypted.
 */
export const BackupContent = t.intersection([
  t.strict({
    maskingKey: Base64Codec,
    clusterKey: Base64Codec,
    clusterCertificate: t.string,
    trustAnchor: t.string,
    users: t.readonlyArray(UserRecordCodec),
    keys: t.readonlyArray(KeyRecord),
    tombstones: t.readonlyArray(Tombstone),
  }),
  /** Certificate objects and policies. Older backups lack them. */
  t.exact(t.partial({ certificates: t.readonlyArray(CertificateRecord), quorum: QuorumPolicy, mtls: MtlsPolicy })),
])
export type BackupContent = t.TypeOf<typeof BackupContent>

/** The content of every part after the first. */
const BackupEntries = t.strict({
  keys: t.readonlyArray(KeyRecord),
  certificates: t.readonlyArray(CertificateRecord),
  tombstones: t.readonlyArray(Tombstone),
})
type BackupEntries = t.TypeOf<typeof BackupEntries>

type Needs = Pick<HsmEnv, 'clock' | 'engine' | 'random' | 'backupAuthorities'>

const persistentKey = ({ engine, backupAuthorities }: Needs, { maskingKeyId }: BackupLabel): Uint8Array =>
  persistentBackupKey(
    engine,
    { manufacturerKey: backupAuthorities.manufacturerKey, serviceKey: backupAuthorities.awsKey },
    utf8Bytes(maskingKeyId),
  )

const countParts = ({ keys, certificates = [], tombstones }: BackupContent): number =>
  Math.ceil(
    Math.max(
      1,
      keys.length / PART_KEYS_MAX,
      certificates.length / PART_KEYS_MAX,
      tombstones.length / PART_TOMBSTONES_MAX,
    ),
  )

const encodePart = (content: BackupContent, index: number): Uint8Array => {
  const slice = <A>(list: ReadonlyArray<A>, size: number) => list.slice(index * size, (index + 1) * size)
  const entries: BackupEntries = {
    keys: slice(content.keys, PART_KEYS_MAX),
    certificates: slice(content.certificates ?? [], PART_KEYS_MAX),
    tombstones: slice(content.tombstones, PART_TOMBSTONES_MAX),
  }
  // The records are plain JSON, and nothing compares the text. The codec's `encode` and canonical order would take ten times as long.
  return utf8Bytes(JSON.stringify(index === 0 ? { ...content, ...entries } : entries))
}

/** Encodes a backup: a plaintext label, and the content encrypted under a key for this backup. `content` must not change meanwhile. */
export const writeBackup = async (env: Needs, label: BackupLabel, content: BackupContent): Promise<Uint8Array> => {
  const labelBytes = utf8Bytes(canonicalJson(BackupLabel.encode(label)))
  const [key, count] = [persistentKey(env, label), countParts(content)]
  const ephemeralKey = env.random.bytes(EPHEMERAL_KEY_SIZE)
  const pieces: Uint8Array[] = []
  for (let index = 0; index < count; index++) {
    if (index > 0) await sleep(env.clock, 0)
    const plaintext = encodePart(content, index)
    const part = { index, isLast: index === count - 1 }
    const { wrappedKey, ciphertext } = sealBackup(env.engine, key, ephemeralKey, labelBytes, plaintext, part)
    plaintext.fill(0)
    if (index === 0) pieces.push(byteWriter().raw(utf8Bytes(MAGIC)).bytes(labelBytes).bytes(wrappedKey).finish())
    pieces.push(
      byteWriter(ciphertext.length + LENGTH_SIZE)
        .bytes(ciphertext)
        .finish(),
    )
  }
  ephemeralKey.fill(0)
  return joinInSlices(env.clock, pieces)
}

export type OpenedBackup = Readonly<{ label: BackupLabel; content: BackupContent }>

/** Returns `undefined` if the backup is damaged or altered, or comes from an HSM of another manufacturer. */
export const readBackup = async (env: Needs, backup: Uint8Array): Promise<OpenedBackup | undefined> => {
  const reader = byteReader(backup)
  const magic = utf8Text(reader.raw(MAGIC.length))
  const labelBytes = reader.bytes()
  const wrappedKey = reader.bytes()
  const label = BackupLabel.decode(parseJsonBytes(labelBytes))
  if (magic !== MAGIC || E.isLeft(label)) return undefined
  const key = persistentKey(env, label.right)
  const openPart = (index: number): unknown => {
    const sealed = { wrappedKey, ciphertext: reader.bytes() }
    const plaintext = openBackup(env.engine, key, labelBytes, sealed, { index, isLast: reader.finished() })
    const json = plaintext && parseJsonBytes(plaintext)
    plaintext?.fill(0)
    return json
  }
  const first = quickDecoder(BackupContent)(openPart(0))
  if (E.isLeft(first)) return undefined
  const keys = [...first.right.keys]
  const certificates = [...(first.right.certificates ?? [])]
  const tombstones = [...first.right.tombstones]
  const decodeEntries = quickDecoder(BackupEntries)
  for (let index = 1; !reader.finished(); index++) {
    await sleep(env.clock, 0)
    const entries = decodeEntries(openPart(index))
    if (E.isLeft(entries)) return undefined
    keys.push(...entries.right.keys)
    certificates.push(...entries.right.certificates)
    tombstones.push(...entries.right.tombstones)
  }
  return { label: label.right, content: { ...first.right, keys, certificates, tombstones } }
}
