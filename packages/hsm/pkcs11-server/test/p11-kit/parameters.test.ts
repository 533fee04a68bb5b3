import test, { type ExecutionContext } from 'ava'
import { ecParams } from '@hsmlab/crypto'
import { CKA, CKD, CKK, CKM, CKO, CKU } from '@hsmlab/pkcs11'
import type { CallMechanism } from '../../src/call-mechanism.ts'
import { type Generation, MODULE_GENERATION } from '../../src/p11-kit/dialect.ts'
import { attribute, done, newCluster, PIN, plain, READ_WRITE, SLOT, text } from '../support/program.ts'
import { connect } from '../support/wire.ts'

/** Connects a client with this version byte, and logs in on a session. */
const loggedIn = async (t: ExecutionContext, generation: Generation) => {
  const { client } = connect(newCluster().openConnection, generation)
  await done(t, client.initialize())
  const session = await done(t, client.call('C_OpenSession', [SLOT, READ_WRITE]))
  await done(t, client.call('C_Login', [session, CKU.CKU_USER, PIN.slice()]))
  return { client, session }
}

for (const generation of [0, 1, 2, MODULE_GENERATION] as const) {
  test(`a client library with version byte ${generation} derives a key`, async (t) => {
    const { client, session } = await loggedIn(t, generation)
    const ofPublic = [attribute('CKA_EC_PARAMS', ecParams('secp256r1'))]
    const ofPrivate = [attribute('CKA_DERIVE', true)]
    const generate = plain(CKM.CKM_EC_KEY_PAIR_GEN)
    const { publicKey, privateKey } = await done(
      t,
      client.call('C_GenerateKeyPair', [session, generate, ofPublic, ofPrivate]),
    )
    const wanted = [{ type: CKA.CKA_EC_POINT, room: 100 }]
    const { attributes } = await done(t, client.call('C_GetAttributeValue', [session, publicKey, wanted]))
    const [point] = attributes
    if (!(point?.value instanceof Uint8Array)) return t.fail('a public key has a point')
    const publicData = point.value.slice()
    const parameter = { _tag: 'ecdh', kdf: CKD.CKD_SHA256_KDF, sharedData: text('shared'), publicData } as const
    const mechanism = { type: CKM.CKM_ECDH1_DERIVE, parameter }
    const template = [
      attribute('CKA_CLASS', CKO.CKO_SECRET_KEY),
      attribute('CKA_KEY_TYPE', CKK.CKK_AES),
      attribute('CKA_VALUE_LEN', 16),
    ]
    const name = generation === 2 ? 'C_DeriveKey2' : 'C_DeriveKey'
    const derived = await done(t, client.call(name, [session, mechanism, privateKey, template]))
    const key = typeof derived === 'number' ? derived : derived.key
    const read = await done(t, client.call('C_GetAttributeValue', [session, key, [{ type: CKA.CKA_CLASS, room: 8 }]]))
    return t.is(read.code, 'CKR_OK')
  })
}

test("our own module receives the HSM's IV after the ciphertext", async (t) => {
  const { client, session } = await loggedIn(t, MODULE_GENERATION)
  const usages = [attribute('CKA_ENCRYPT', true), attribute('CKA_DECRYPT', true)]
  const template = [attribute('CKA_VALUE_LEN', 32), ...usages]
  const key = await done(t, client.call('C_GenerateKey', [session, plain(CKM.CKM_AES_KEY_GEN), template]))
  const under = (iv: Uint8Array): CallMechanism => ({
    type: CKM.CKM_AES_GCM,
    parameter: { _tag: 'gcm', iv, aad: text('header'), tagBits: 128 },
  })
  await done(t, client.call('C_EncryptInit', [session, under(new Uint8Array(12)), key]))
  t.is(await done(t, client.call('C_Encrypt', [session, text('plain'), undefined])), 21)
  const sealed = await done(t, client.call('C_Encrypt', [session, text('plain'), 21]))
  if (typeof sealed === 'number' || sealed instanceof Uint8Array) return t.fail('there is an IV')
  await done(t, client.call('C_DecryptInit', [session, under(sealed.iv.slice()), key]))
  t.deepEqual(await done(t, client.call('C_Decrypt', [session, sealed.bytes.slice(), 5])), text('plain'))
})
