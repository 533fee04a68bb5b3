import { CKA, CKM, CKR } from '@hsmlab/pkcs11'
import { type Build, PIN } from './build.ts'
import { DIGEST, inHouse, ROOM, trips } from './scene.ts'

export const callsContract = (build: Build): void => {
  const testInHouse = inHouse(build)
  /** The size of a CK_ULONG. */
  const size = build.system === 'windows' ? 4 : 8

  testInHouse(
    'signing with a previously used key takes one round trip, as do verification and digests',
    async (t, scene) => {
      const { program, session } = scene
      const [publicKey = '', privateKey = ''] = (await program.done('pair', session)).split(' ')
      const sign = async () => {
        await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
        return program.done('whole', 'sign', session, DIGEST, ROOM)
      }
      t.is(await trips(scene, sign), 2)
      t.is(await trips(scene, sign), 1)
      const signature = await sign()
      t.is(signature.length, 128)
      const verify = async () => {
        await program.done('begin', 'verify', session, CKM.CKM_ECDSA, publicKey)
        await program.done('verify', session, DIGEST, signature)
      }
      t.is(await trips(scene, verify), 2)
      t.is(await trips(scene, verify), 1)
      const digest = async () => {
        await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
        t.is((await program.done('whole', 'digest', session, '616263', ROOM)).slice(0, 16), 'ba7816bf8f01cfea')
      }
      await digest()
      t.is(await trips(scene, digest), 1)
    },
  )

  testInHouse(
    'an invalid Init call fails immediately, even after successful calls',
    async (t, { program, session }) => {
      const [publicKey = '', privateKey = ''] = (await program.done('pair', session)).split(' ')
      const begin = (mechanism: number, key: string) => program.code('begin', 'sign', session, mechanism, key)
      await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
      await program.done('whole', 'sign', session, DIGEST, ROOM)
      t.is(await begin(CKM.CKM_RSA_PKCS, privateKey), 'CKR_KEY_TYPE_INCONSISTENT')
      t.is(await begin(CKM.CKM_ECDSA, publicKey), 'CKR_KEY_TYPE_INCONSISTENT')
      t.is(await begin(CKM.CKM_ECDSA, '1'), 'CKR_KEY_HANDLE_INVALID')
      t.is(await begin(CKM.CKM_ECDSA, privateKey), 'CKR_OK')
      t.is(await begin(CKM.CKM_ECDSA, privateKey), 'CKR_OPERATION_ACTIVE')
      t.is(await program.code('whole', 'sign', session, DIGEST, ROOM), 'CKR_OK')
      await program.done('destroy', session, privateKey)
      t.is(await begin(CKM.CKM_ECDSA, privateKey), 'CKR_KEY_HANDLE_INVALID')
    },
  )

  testInHouse(
    'an operation ends at logout, but stays active after a buffer was too small',
    async (t, { program, session }) => {
      const [, privateKey = ''] = (await program.done('pair', session)).split(' ')
      const begin = () => program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
      const sign = (...room: ReadonlyArray<number>) => program.say('whole', 'sign', session, DIGEST, ...room)
      for (let i = 0; i < 2; i += 1) {
        await begin()
        t.deepEqual(await sign(), ['64', '0x0'])
        t.deepEqual(await sign(10), ['64', `0x${CKR.CKR_BUFFER_TOO_SMALL.toString(16)}`])
        t.is((await sign(64)).at(-1), '0x0')
        t.is(await program.code('whole', 'sign', session, DIGEST, ROOM), 'CKR_OPERATION_NOT_INITIALIZED')
      }
      await begin()
      await program.done('logout', session)
      t.is(await program.code('whole', 'sign', session, DIGEST, ROOM), 'CKR_OPERATION_NOT_INITIALIZED')
    },
  )

  testInHouse('a repeated multi-part operation needs no round trip for its Init call', async (t, scene) => {
    const { program, session } = scene
    const hash = async () => {
      await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
      await program.done('part', 'digest', session, '61')
      await program.done('part', 'digest', session, '6263')
      t.is((await program.done('finish', 'digest', session)).slice(0, 16), 'ba7816bf8f01cfea')
    }
    t.is(await trips(scene, hash), 4)
    t.is(await trips(scene, hash), 3)
  })

  testInHouse(
    'attribute lengths and values can be read, and a value that does not fit is reported as unavailable',
    async (t, { program, session }) => {
      const key = await program.done('aes', session)
      const read = (type: number, ...room: ReadonlyArray<number>) =>
        program.say('attribute', session, key, type, ...room)
      t.deepEqual(await read(CKA.CKA_VALUE_LEN), [String(size), '0x0'])
      for (const room of [size, 64])
        t.deepEqual(await read(CKA.CKA_VALUE_LEN, room), [String(size), '20'.padEnd(2 * size, '0'), '0x0'])
      t.deepEqual(await read(CKA.CKA_VALUE_LEN, size - 1), ['-1', '0x150'])
      t.deepEqual(await read(CKA.CKA_TOKEN, 1), ['1', '00', '0x0'])
      t.deepEqual(await read(CKA.CKA_VALUE, 32), ['-1', '0x11'])
      t.deepEqual(await read(CKA.CKA_EC_POINT, 32), ['-1', '0x12'])
    },
  )

  testInHouse(
    "a search without a buffer is rejected except for the call in AWS's sample, and stays active either way",
    async (t, { program, session }) => {
      const key = await program.done('aes', session)
      await program.done('search', session)
      for (const room of [0, 1, 3]) t.is(await program.code('find', session, room), 'CKR_ARGUMENTS_BAD')
      t.deepEqual(await program.say('find', session, 2), ['0', '0x0'])
      t.deepEqual(await program.say('find', session, 1, 'buffer'), ['1', key, '0x0'])
    },
  )

  testInHouse(
    "a number in a nested template must have the size of the program's CK_ULONG",
    async (t, { program, session }) => {
      for (const wrong of [size - 1, 12 - size])
        t.is(await program.code('guarded', session, wrong), 'CKR_ATTRIBUTE_VALUE_INVALID')
      const wrapping = await program.done('guarded', session, size)
      const [, privateKey = ''] = (await program.done('pair', session)).split(' ')
      t.is(await program.code('wrap', session, wrapping, await program.done('aes', session)), 'CKR_OK')
      t.is(await program.code('wrap', session, wrapping, privateKey), 'CKR_KEY_HANDLE_INVALID')
    },
  )

  testInHouse('unknown token information is reported as CK_UNAVAILABLE_INFORMATION', async (t, { program }) => {
    t.regex(await program.done('token'), /^hsm1 \d{2,3} -1$/)
  })

  testInHouse('handles are invalid after C_Finalize', async (t, { program, session }) => {
    const [publicKey = ''] = (await program.done('pair', session, 'token')).split(' ')
    await program.done('finalize')
    await program.done('initialize')
    const next = await program.done('open', 1)
    await program.done('login', next, PIN)
    await program.done('search', next)
    t.regex(await program.done('find', next, 4, 'buffer'), /^2 /)
    t.is(await program.code('info', session), 'CKR_SESSION_HANDLE_INVALID')
    t.is(await program.code('attribute', next, publicKey, CKA.CKA_CLASS), 'CKR_OBJECT_HANDLE_INVALID')
  })
}
