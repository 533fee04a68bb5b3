import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import {
  AttributeChanges,
  CertificateChanges,
  CertificateRecord,
  CertificateTemplate,
  KeyQuorum,
  KeyRecord,
  KeyTemplate,
  ObjectAttributes,
  Tombstone,
} from '@hsmlab/domain/hsm'
import { CommandIdCodec, KeyHandleCodec, StampCodec, UsernameCodec } from '@hsmlab/domain'
import { EMPTY_REPLY, EMPTY_REQUEST, json, jsonAsItIs } from './body-codec.ts'
import { KeyView } from './views.ts'

/** A change to a key: set attributes, share or unshare it with a user, or turn a session key into a token key. */
export const KeyChangeCodec = t.union([
  t.strict({ attributes: AttributeChanges }),
  t.strict({ share: t.strict({ username: UsernameCodec, shared: t.boolean }) }),
  t.strict({ token: t.literal(true) }),
])

/** A key matches if all given attributes are equal. Byte values are compared bytewise. */
export const KeyFilter = t.exact(t.partial({ handle: KeyHandleCodec, attributes: ObjectAttributes }))
export type KeyFilter = t.TypeOf<typeof KeyFilter>

/** `tag` groups the session keys of one PKCS#11 session: `endTag` destroys them. 0 for token keys. */
const Generation = {
  commandId: CommandIdCodec,
  tag: t.number,
  mechanism: t.number,
  sharedWith: t.readonlyArray(UsernameCodec),
}

/** The number of users who must approve operations with the key. If omitted, no approval is needed. */
const WithQuorum = t.exact(t.partial({ quorum: KeyQuorum }))

export const GENERATE_KEY = {
  request: jsonAsItIs(t.intersection([t.strict({ ...Generation, template: KeyTemplate }), WithQuorum])),
  reply: jsonAsItIs(t.strict({ key: KeyView })),
}
export const GENERATE_KEY_PAIR = {
  request: jsonAsItIs(
    t.intersection([
      t.strict({ ...Generation, publicTemplate: KeyTemplate, privateTemplate: KeyTemplate }),
      WithQuorum,
    ]),
  ),
  reply: jsonAsItIs(t.strict({ publicKey: KeyView, privateKey: KeyView })),
}

/**
 * Finds token keys, and the session keys of this session, with handles above `after`. The reply has as many handles as fit, in ascending
 * order, and the attributes of at most the first `limit`. `among`: only these handles, in ascending order. `keysOnly`: no certificates.
 */
export const FIND_KEYS = {
  request: jsonAsItIs(
    struct(
      { filter: KeyFilter, after: t.number, limit: t.number },
      { among: t.readonlyArray(KeyHandleCodec), keysOnly: t.boolean },
    ),
  ),
  /** `lookedTo`: the next page begins after this handle. Default: after the last of `handles`. `isDeleted`: the filter's handle has a tombstone. */
  reply: jsonAsItIs(
    struct(
      { handles: t.readonlyArray(KeyHandleCodec), keys: t.readonlyArray(KeyView), more: t.boolean },
      { lookedTo: KeyHandleCodec, isDeleted: t.boolean },
    ),
  ),
}
export const GET_KEY = {
  request: jsonAsItIs(t.strict({ handle: KeyHandleCodec })),
  reply: jsonAsItIs(t.strict({ key: KeyView })),
}
export const EXTRACT_KEY = {
  request: json(t.strict({ handle: KeyHandleCodec })),
  reply: json(t.strict({ record: KeyRecord })),
}
export const INSERT_KEY = {
  request: json(t.strict({ commandId: CommandIdCodec, record: KeyRecord })),
  reply: EMPTY_REPLY,
}

/** The first HSM gets no `tombstone`, so it creates and returns one. The client sends that tombstone to the other HSMs. */
export const DESTROY_KEY = {
  request: jsonAsItIs(
    struct({ commandId: CommandIdCodec, handle: KeyHandleCodec }, { tombstone: Tombstone, seen: StampCodec }),
  ),
  reply: json(t.exact(t.partial({ tombstone: Tombstone }))),
}

/** Changes a token key. The first HSM gets no `record` and returns the changed one. The client sends it to the others. */
export const CHANGE_KEY = {
  request: json(
    struct(
      { commandId: CommandIdCodec, handle: KeyHandleCodec, change: KeyChangeCodec },
      { record: KeyRecord, seen: StampCodec },
    ),
  ),
  reply: json(t.strict({ record: KeyRecord })),
}

/**
 * Creates or changes a certificate object. The first HSM gets the template or the changes and returns the record. The client sends the
 * record to the other HSMs. `key` is the certificate as a view.
 */
export const STORE_CERTIFICATE = {
  request: json(
    struct(
      {
        commandId: CommandIdCodec,
        wish: t.union([
          t.strict({ certificate: CertificateTemplate }),
          t.strict({ handle: KeyHandleCodec, changes: CertificateChanges }),
          t.strict({ record: CertificateRecord }),
        ]),
      },
      { seen: StampCodec },
    ),
  ),
  reply: json(t.strict({ record: CertificateRecord, key: KeyView })),
}

/**
 * Stores a key of a clone cluster. The client sends the returned record to the other HSMs by `insertKey`. `otherVersion` says what happened
 * to a different key under the same handle. Only an outdated version of the same key is replaced, and not with `keepsOutdated`.
 */
export const ADOPT_KEY = {
  request: json(struct({ commandId: CommandIdCodec, record: KeyRecord }, { keepsOutdated: t.boolean })),
  reply: json(struct({ record: KeyRecord }, { otherVersion: t.keyof({ kept: null, replaced: null }) })),
}

/** SHA-256 over the canonical token keys and tombstones, base64. `keys` counts token keys. */
export const KEY_DIGEST = {
  request: EMPTY_REQUEST,
  reply: json(t.strict({ digest: Base64Codec, keys: t.number, position: t.number })),
}
