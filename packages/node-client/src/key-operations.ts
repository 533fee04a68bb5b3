import { hash } from 'node:crypto'
import { prehashed } from '@hsmlab/crypto'
import { CKA, CKA_HSMLAB_PUBLIC_KEY_INFO, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import {
  type AttributeName,
  type AttributeValue,
  ONE_CALL_BYTES_MAX,
  programAttribute,
  toKeyValue,
} from '@hsmlab/pkcs11-server'
import { BODY_SIZE_MAX, type RequestOf } from '@hsmlab/pkcs11-server/p11-kit'
import { HsmError } from './hsm-error.ts'
import type { Attributes, StoredKey } from './keys.ts'
import type { KeyOperations } from './named-methods.ts'
import type { Connection } from './connection.ts'
import type { InSession } from './session-pool.ts'

/** More than any attribute, signature or padding needs. */
const ROOM_BYTES = 2048
/** More than the PKCS#8 of any private key needs. */
const WRAPPED_ROOM_BYTES = 8192
const FOUND_PER_CALL = 1000
const SEARCHES_MAX = 10

const templateOf = (attributes: Attributes): RequestOf<'C_FindObjectsInit'>[1] =>
  (Object.keys(attributes) as ReadonlyArray<AttributeName>).flatMap((name) => {
    const value = programAttribute(name, attributes)
    return value === undefined ? [] : { type: CKA[name], value }
  })

/** An attribute that the object lacks would fail the call, so its class and then its type decide what is read next. */
const ATTRIBUTE_STEPS: ReadonlyArray<(known: Attributes) => ReadonlyArray<AttributeName>> = [
  () => ['CKA_CLASS', 'CKA_LABEL', 'CKA_ID', 'CKA_TOKEN'],
  ({ CKA_CLASS }) => {
    if (CKA_CLASS === 'CKO_CERTIFICATE') return []
    return CKA_CLASS === 'CKO_PUBLIC_KEY' ? ['CKA_KEY_TYPE'] : ['CKA_KEY_TYPE', 'CKA_EXTRACTABLE']
  },
  ({ CKA_CLASS, CKA_KEY_TYPE }) => {
    if (CKA_KEY_TYPE === 'CKK_RSA') return ['CKA_MODULUS', 'CKA_PUBLIC_EXPONENT']
    if (CKA_KEY_TYPE !== 'CKK_EC') return []
    return CKA_CLASS === 'CKO_PUBLIC_KEY' ? ['CKA_EC_PARAMS', 'CKA_EC_POINT'] : ['CKA_EC_PARAMS']
  },
]

const bytesIn = (output: unknown): Uint8Array => {
  if (ArrayBuffer.isView(output)) return output as Uint8Array
  throw new HsmError('CKR_BUFFER_TOO_SMALL', 'The client proxy has returned only the length of the result.')
}

/** The digest of a message that the client proxy would hash itself. A message near the limit of a call is left for the proxy to refuse. */
const digestOfLong = ({ type }: Mechanism, message: Uint8Array): Uint8Array | undefined => {
  if (message.length <= ONE_CALL_BYTES_MAX || message.length > BODY_SIZE_MAX - ROOM_BYTES) return undefined
  const name = prehashed(type)?.hash
  return name && hash(name.replace('-', ''), message, 'buffer')
}

/** The operations as PKCS#11 calls. Session keys belong to `mainSession`, which lasts as long as the connection. */
export const keyOperations = (
  { call, callWithInit, takesDigests, valueOf }: Connection,
  mainSession: number,
  inSession: InSession,
): KeyOperations<StoredKey> => {
  const read = async (
    handle: number,
    types: ReadonlyArray<number>,
  ): Promise<ReadonlyArray<AttributeValue | undefined>> => {
    const rooms = types.map((type) => ({ type, room: ROOM_BYTES }))
    const { attributes, code } = valueOf(
      await inSession((session) => call('C_GetAttributeValue', [session, handle, rooms])),
    )
    if (code !== 'CKR_OK') throw new HsmError(code, 'An attribute of the key cannot be read. See: hsmlab why')
    return attributes.map(({ value }) => value)
  }

  /** A key that was just generated has the attributes of its template. */
  const getKey = async (handle: number, known: Attributes = {}): Promise<StoredKey> => {
    const attributes = { ...known }
    for (const step of ATTRIBUTE_STEPS) {
      const names = step(attributes).filter((name) => !(name in attributes))
      const values =
        names.length === 0
          ? []
          : await read(
              handle,
              names.map((name) => CKA[name]),
            )
      for (const [index, name] of names.entries()) attributes[name] = toKeyValue(name, values[index] ?? Uint8Array.of())
    }
    return { handle, attributes }
  }

  const findHandles = (template: Attributes): Promise<ReadonlyArray<number>> =>
    inSession(async (session, discard) => {
      const handles: number[] = []
      try {
        valueOf(await call('C_FindObjectsInit', [session, templateOf(template)]))
        for (let count = FOUND_PER_CALL; count === FOUND_PER_CALL;) {
          const found = valueOf(await call('C_FindObjects', [session, FOUND_PER_CALL])) as ReadonlyArray<number>
          handles.push(...found)
          count = found.length
        }
        valueOf(await call('C_FindObjectsFinal', [session]))
        return handles
      } catch (error) {
        // The search may still be active. The caller gets the first error, whatever becomes of the session.
        discard()
        void call('C_CloseSession', [session])
        throw error
      }
    })

  const unlessGone = (error: unknown): undefined => {
    if (!(error instanceof HsmError) || error.code !== 'CKR_OBJECT_HANDLE_INVALID') throw error
    return undefined
  }

  /** A handle is invalid if its key was deleted, but also if all handles became stale. A further search shows which happened. */
  const findKeys = async (template: Attributes): Promise<ReadonlyArray<StoredKey>> => {
    let handles = await findHandles(template)
    for (let count = 1; count < SEARCHES_MAX; count++) {
      const keys = await Promise.all(handles.map((handle) => getKey(handle).catch(unlessGone)))
      const found = keys.filter((key) => key !== undefined)
      if (found.length === keys.length) return found
      const current = new Set(await findHandles(template))
      const kept = handles.filter((handle) => current.has(handle))
      const isComplete = handles.every((handle, index) => keys[index] !== undefined || !current.has(handle))
      if (kept.length > 0 && isComplete) return found
      handles = kept.length > 0 ? kept : [...current]
    }
    return Promise.all(handles.map((handle) => getKey(handle)))
  }

  const generating = <A>({ CKA_TOKEN }: Attributes, work: (session: number) => Promise<A>): Promise<A> =>
    inSession((session) => work(CKA_TOKEN === true ? session : mainSession))

  const transform =
    (name: 'C_Sign' | 'C_Encrypt' | 'C_Decrypt'): KeyOperations<StoredKey>['sign'] =>
    async (key, mechanism, input) => {
      const digest = name === 'C_Sign' && takesDigests() ? digestOfLong(mechanism, input) : undefined
      return bytesIn(
        valueOf(
          await inSession((session) =>
            callWithInit(
              name,
              [session, mechanism, key],
              [session, digest ?? input, input.length + ROOM_BYTES],
              digest !== undefined,
            ),
          ),
        ),
      )
    }

  return {
    generateKey: async (template, { mechanism: type }) => {
      const values = [{ type, parameter: NO_PARAMETER }, templateOf(template)] as const
      const handle = valueOf(await generating(template, (session) => call('C_GenerateKey', [session, ...values])))
      return getKey(handle, { CKA_ID: '', CKA_EXTRACTABLE: true, ...template })
    },
    generateKeyPair: async (ofPublic, ofPrivate, { mechanism: type }) => {
      const values = [{ type, parameter: NO_PARAMETER }, templateOf(ofPublic), templateOf(ofPrivate)] as const
      const pair = valueOf(await generating(ofPrivate, (session) => call('C_GenerateKeyPair', [session, ...values])))
      const common = { CKA_ID: '', CKA_KEY_TYPE: ofPrivate['CKA_KEY_TYPE'] }
      return {
        publicKey: await getKey(pair.publicKey, { ...common, CKA_CLASS: 'CKO_PUBLIC_KEY', ...ofPublic }),
        privateKey: await getKey(pair.privateKey, { ...common, CKA_EXTRACTABLE: true, ...ofPrivate }),
      }
    },
    findKeys: async ({ attributes }) => (await findKeys(attributes)).map((key) => ({ key })),
    getKey,
    publicKeyInfo: async (handle) => bytesIn((await read(handle, [CKA_HSMLAB_PUBLIC_KEY_INFO]))[0]),
    destroyKey: async (handle) => valueOf(await inSession((session) => call('C_DestroyObject', [session, handle]))),
    sign: transform('C_Sign'),
    encrypt: transform('C_Encrypt'),
    decrypt: transform('C_Decrypt'),
    wrapKey: async (wrappingKey, mechanism, key) =>
      bytesIn(
        valueOf(
          await inSession((session) => call('C_WrapKey', [session, mechanism, wrappingKey, key, WRAPPED_ROOM_BYTES])),
        ),
      ),
    unwrapKey: async (key, mechanism, wrapped, template) => {
      const values = [mechanism, key, wrapped, templateOf(template)] as const
      const handle = valueOf(await generating(template, (session) => call('C_UnwrapKey', [session, ...values])))
      return getKey(handle, { CKA_ID: '', CKA_EXTRACTABLE: true, ...template })
    },
    verify: async (key, mechanism, message, signature) => {
      const digest = takesDigests() && signature.length < ROOM_BYTES / 2 ? digestOfLong(mechanism, message) : undefined
      return valueOf(
        await inSession((session) =>
          callWithInit(
            'C_Verify',
            [session, mechanism, key],
            [session, digest ?? message, signature],
            digest !== undefined,
          ),
        ),
      )
    },
  }
}
