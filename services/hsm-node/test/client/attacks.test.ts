import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { type KeyTemplate, toTemplateText } from '@hsmlab/domain/hsm'
import { CKG, CKM, CKZ, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import { AES, BLOCK, DATA_KEY, ECB, KWP, makeAes, right, TOKEN, wrappingKey } from './key-steps.ts'
import { type RealCluster, realCluster } from '../real-cluster.ts'

const GCM: Mechanism = {
  type: CKM.CKM_AES_GCM,
  parameter: { _tag: 'gcm', iv: new Uint8Array(12).fill(1), aad: new Uint8Array(0), tagBits: 128 },
}

const codeOf = (result: E.Either<Readonly<{ _tag: string }>, unknown>): string =>
  E.isLeft(result) ? result.left._tag : 'done'

const secondUser = async ({ admin, client, settled }: RealCluster): Promise<Application> => {
  right(await settled(admin.createUser('user2' as Username, 'crypto-user', utf8Bytes('password2'))))
  const application = client.openApplication('other', { keyAvailabilityCheck: true })
  right(await settled(application.login('crypto-user', 'user2', utf8Bytes('password2'))))
  return application
}

test('wrap-then-decrypt reveals an extractable key, as on CloudHSM, but not a wrap-with-trusted key', async (t) => {
  const cluster = await realCluster()
  const { admin, settled } = cluster
  const owner = await cluster.loggedIn()
  const both = await makeAes(cluster, owner, { CKA_TOKEN: true, CKA_WRAP: true, CKA_DECRYPT: true })
  const careless = right(await settled(owner.createKey(DATA_KEY, BLOCK.slice(), TOKEN)))
  const wrapped = right(await settled(owner.wrapKey(both.handle, GCM, careless.handle)))
  t.deepEqual(await settled(owner.decrypt(both.handle, GCM, wrapped)), E.right(BLOCK))

  const guarded = await makeAes(cluster, owner, { CKA_TOKEN: true, CKA_WRAP_WITH_TRUSTED: true })
  const wrap = async (handle: KeyHandle) => codeOf(await settled(owner.wrapKey(handle, KWP, guarded.handle)))
  const change = async (application: Application, handle: KeyHandle, attributes: object) =>
    codeOf(await settled(application.changeKey(handle, { attributes })))
  t.is(await wrap(both.handle), 'CKR_KEY_NOT_WRAPPABLE')
  t.is(await change(owner, both.handle, { CKA_TRUSTED: true }), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await change(owner, guarded.handle, { CKA_WRAP_WITH_TRUSTED: false }), 'CKR_ATTRIBUTE_READ_ONLY')

  const trusted = await wrappingKey(cluster, owner)
  t.is(await change(admin, trusted.handle, { CKA_TRUSTED: true }), 'done')
  t.is(await change(owner, trusted.handle, { CKA_MODIFIABLE: false }), 'done')
  t.is(await wrap(trusted.handle), 'done')
  t.is(await change(owner, trusted.handle, { CKA_DECRYPT: true }), 'CKR_ACTION_PROHIBITED')
  const copy = right(await settled(owner.copyKey(trusted.handle, { CKA_TOKEN: true }, TOKEN)))
  t.is(await wrap(copy.handle), 'CKR_KEY_NOT_WRAPPABLE')
  t.is(codeOf(await settled(owner.copyKey(trusted.handle, { CKA_DECRYPT: true }, TOKEN))), 'CKR_ATTRIBUTE_READ_ONLY')
  await cluster.close()
})

test('re-importing cannot make a key extractable or escape an unwrap template', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const owner = await cluster.loggedIn()
  const free = await wrappingKey(cluster, owner)
  const key = await makeAes(cluster, owner, { CKA_TOKEN: true, CKA_SIGN: true })
  const wrapped = right(await settled(owner.wrapKey(free.handle, KWP, key.handle)))
  const clear = { ...DATA_KEY, CKA_SENSITIVE: false }
  const readable = right(await settled(owner.unwrapKey(free.handle, KWP, wrapped, clear, TOKEN)))
  t.is(codeOf(await settled(owner.revealKey(readable.handle))), 'done')
  const locked = right(
    await settled(owner.unwrapKey(free.handle, KWP, wrapped, { ...clear, CKA_EXTRACTABLE: false }, TOKEN)),
  )
  t.is(codeOf(await settled(owner.revealKey(locked.handle))), 'CKR_ATTRIBUTE_SENSITIVE')
  t.is(codeOf(await settled(owner.wrapKey(free.handle, KWP, locked.handle))), 'CKR_KEY_UNEXTRACTABLE')
  const unlocked = { CKA_TOKEN: true, CKA_EXTRACTABLE: true }
  t.is(codeOf(await settled(owner.copyKey(locked.handle, unlocked, TOKEN))), 'CKR_ATTRIBUTE_READ_ONLY')

  const CKA_UNWRAP_TEMPLATE = toTemplateText({ CKA_EXTRACTABLE: false, CKA_SENSITIVE: true })
  const strict = await makeAes(cluster, owner, {
    CKA_TOKEN: true,
    CKA_WRAP: true,
    CKA_UNWRAP: true,
    CKA_UNWRAP_TEMPLATE,
  })
  const under = right(await settled(owner.wrapKey(strict.handle, KWP, key.handle)))
  const unwrap = (template: KeyTemplate) => settled(owner.unwrapKey(strict.handle, KWP, under, template, TOKEN))
  t.is(codeOf(await unwrap(clear)), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(codeOf(await unwrap({ ...DATA_KEY, CKA_EXTRACTABLE: true })), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(right(await unwrap(DATA_KEY)).attributes.CKA_EXTRACTABLE, false)
  await cluster.close()
})

test('a wrapping key with a template wraps only the keys that match the template', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const owner = await cluster.loggedIn()
  const CKA_WRAP_TEMPLATE = toTemplateText({ CKA_KEY_TYPE: 'CKK_AES', CKA_SIGN: false })
  const wrapping = await makeAes(cluster, owner, { CKA_TOKEN: true, CKA_WRAP: true, CKA_WRAP_TEMPLATE })
  for (const [CKA_SIGN, code] of [
    [false, 'done'],
    [true, 'CKR_KEY_HANDLE_INVALID'],
  ] as const) {
    const key = await makeAes(cluster, owner, { CKA_TOKEN: true, CKA_SIGN })
    t.is(codeOf(await settled(owner.wrapKey(wrapping.handle, KWP, key.handle))), code)
  }
  await cluster.close()
})

/** Variants of `bytes` with one changed byte, at every eighth position. */
const flipped = (bytes: Uint8Array): ReadonlyArray<Uint8Array> =>
  Array.from({ length: Math.ceil(bytes.length / 8) }, (_, i) => bytes.with(i * 8, (bytes[i * 8] ?? 0) ^ 0x55))

test('every defect of a wrapped key gives the same code, so there is no padding oracle', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const owner = await cluster.loggedIn()
  const wrapping = await wrappingKey(cluster, owner)
  const rsa = right(
    await settled(
      owner.generateKeyPair(
        {
          CKA_TOKEN: true,
          CKA_MODULUS_BITS: 2048,
          CKA_PUBLIC_EXPONENT: toBase64(Uint8Array.of(1, 0, 1)),
          CKA_WRAP: true,
        },
        { CKA_TOKEN: true, CKA_UNWRAP: true },
        { mechanism: CKM.CKM_RSA_PKCS_KEY_PAIR_GEN, tag: 0 },
      ),
    ),
  )
  const key = await makeAes(cluster, owner, { CKA_TOKEN: true })
  const oaep = { hash: CKM.CKM_SHA256, mgf: CKG.CKG_MGF1_SHA256, source: CKZ.CKZ_DATA_SPECIFIED }
  const none = new Uint8Array(0)
  const routes: ReadonlyArray<readonly [wrap: KeyHandle, unwrap: KeyHandle, Mechanism]> = [
    [wrapping.handle, wrapping.handle, KWP],
    [wrapping.handle, wrapping.handle, { type: CKM.CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD, parameter: NO_PARAMETER }],
    [wrapping.handle, wrapping.handle, GCM],
    [rsa.publicKey.handle, rsa.privateKey.handle, { type: CKM.CKM_RSA_PKCS, parameter: NO_PARAMETER }],
    [
      rsa.publicKey.handle,
      rsa.privateKey.handle,
      { type: CKM.CKM_RSA_PKCS_OAEP, parameter: { _tag: 'oaep', ...oaep, sourceData: none } },
    ],
    [
      rsa.publicKey.handle,
      rsa.privateKey.handle,
      {
        type: CKM.CKM_RSA_AES_KEY_WRAP,
        parameter: { _tag: 'rsa-aes-wrap', aesKeyBits: 256, ...oaep, sourceData: none },
      },
    ],
  ]
  for (const [wrap, unwrap, mechanism] of routes) {
    const wrapped = right(await settled(owner.wrapKey(wrap, mechanism, key.handle)))
    t.is(codeOf(await settled(owner.unwrapKey(unwrap, mechanism, wrapped, AES, { tag: 1 }))), 'done')
    const codes = new Set<string>()
    for (const forged of flipped(wrapped)) {
      codes.add(codeOf(await settled(owner.unwrapKey(unwrap, mechanism, forged, AES, { tag: 1 }))))
    }
    // The wrapping is valid, but the content is not a key of the requested kind.
    const pair: KeyTemplate = { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_EC' }
    const des: KeyTemplate = { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_DES3' }
    for (const template of [pair, des]) {
      codes.add(codeOf(await settled(owner.unwrapKey(unwrap, mechanism, wrapped, template, { tag: 1 }))))
    }
    t.deepEqual([...codes], ['CKR_WRAPPED_KEY_INVALID'], String(mechanism.type))
  }
  await cluster.close()
})

test("every operation treats a guessed handle of another user's key as missing", async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const owner = await cluster.loggedIn()
  const other = await secondUser(cluster)
  const theirs = await makeAes(cluster, owner, {
    CKA_TOKEN: true,
    CKA_SENSITIVE: false,
    CKA_ENCRYPT: true,
    CKA_WRAP: true,
    CKA_UNWRAP: true,
    CKA_DERIVE: true,
  })
  const mine = await wrappingKey(cluster, other)
  const asked = async (handle: KeyHandle): Promise<ReadonlyArray<string>> => {
    const results = [
      await settled(other.getKey(handle)),
      await settled(other.encrypt(handle, ECB, BLOCK)),
      await settled(other.wrapKey(mine.handle, KWP, handle)),
      await settled(other.wrapKey(handle, KWP, mine.handle)),
      await settled(other.unwrapKey(handle, KWP, new Uint8Array(40), AES, { tag: 1 })),
      await settled(other.deriveKey(handle, KWP, { ...AES, CKA_VALUE_LEN: 32 }, { tag: 1 })),
      await settled(other.copyKey(handle, {}, { tag: 1 })),
      await settled(other.revealKey(handle)),
      await settled(other.changeKey(handle, { attributes: { CKA_LABEL: toBase64(BLOCK) } })),
      await settled(other.destroyKey(handle)),
    ]
    return results.map((result) => (E.isLeft(result) ? `${result.left._tag} ${result.left.message}` : 'done'))
  }
  const answers = await asked(theirs.handle)
  t.deepEqual(answers, await asked((theirs.handle + 9) as KeyHandle))
  t.false(answers.includes('done'))
  await cluster.close()
})

test('a user with a share can wrap with the key, but cannot export it or derive from it', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const owner = await cluster.loggedIn()
  const other = await secondUser(cluster)
  const shared = await makeAes(cluster, owner, {
    CKA_TOKEN: true,
    CKA_SENSITIVE: false,
    CKA_WRAP: true,
    CKA_DERIVE: true,
  })
  right(await settled(owner.changeKey(shared.handle, { share: { username: 'user2' as Username, shared: true } })))
  const mine = await wrappingKey(cluster, other)
  t.is(codeOf(await settled(other.wrapKey(shared.handle, KWP, mine.handle))), 'done')
  t.is(codeOf(await settled(other.wrapKey(mine.handle, KWP, shared.handle))), 'CKR_KEY_NOT_WRAPPABLE')
  t.is(codeOf(await settled(other.revealKey(shared.handle))), 'CKR_ATTRIBUTE_SENSITIVE')
  t.is(codeOf(await settled(other.copyKey(shared.handle, {}, { tag: 1 }))), 'CKR_ACTION_PROHIBITED')
  const derived = await settled(other.deriveKey(shared.handle, KWP, { ...AES, CKA_VALUE_LEN: 32 }, { tag: 1 }))
  t.is(codeOf(derived), 'CKR_KEY_FUNCTION_NOT_PERMITTED')
  await cluster.close()
})

test('after logout, token keys need a new login and session keys are destroyed', async (t) => {
  const cluster = await realCluster()
  const { settled } = cluster
  const owner = await cluster.loggedIn()
  const wrapping = await wrappingKey(cluster, owner)
  const sessionKey = await makeAes(cluster, owner, { CKA_ENCRYPT: true }, 3)
  right(await settled(owner.logout()))
  t.not(codeOf(await settled(owner.wrapKey(wrapping.handle, KWP, wrapping.handle))), 'done')
  t.not(codeOf(await settled(owner.encrypt(sessionKey.handle, ECB, BLOCK))), 'done')
  right(await settled(owner.login('crypto-user', 'user1', utf8Bytes('password1'))))
  t.is(codeOf(await settled(owner.wrapKey(wrapping.handle, KWP, wrapping.handle))), 'done')
  t.is(codeOf(await settled(owner.encrypt(sessionKey.handle, ECB, BLOCK))), 'CKR_KEY_HANDLE_INVALID')
  t.is(codeOf(await settled(owner.wrapKey(wrapping.handle, KWP, sessionKey.handle))), 'CKR_KEY_HANDLE_INVALID')
  await cluster.close()
})

test('a key that becomes unextractable while it is being wrapped is not exported', async (t) => {
  const cluster = await realCluster()
  const { engine, settled } = cluster
  const owner = await cluster.loggedIn()
  const wrapping = await wrappingKey(cluster, owner)
  const key = await makeAes(cluster, owner, { CKA_TOKEN: true })
  const { wrap } = engine
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  Object.assign(engine, {
    wrap: async (...request: Parameters<typeof wrap>) => {
      await released
      return wrap(...request)
    },
  })
  const leaving = owner.wrapKey(wrapping.handle, KWP, key.handle)
  await cluster.clock.advance(50)
  right(await settled(owner.changeKey(key.handle, { attributes: { CKA_EXTRACTABLE: false } })))
  release()
  t.is(codeOf(await settled(leaving)), 'CKR_KEY_UNEXTRACTABLE')
  await cluster.close()
})
