import { randomBytes } from 'node:crypto'
import test, { type ExecutionContext } from 'ava'
import { CKM, CKU } from '@hsmlab/pkcs11'
import { memoryLogger } from '@hsmlab/ports/memory'
import { DEFAULT_SETTINGS, openCryptoki } from '../src/index.ts'
import {
  attribute,
  code,
  done,
  engine,
  generateAes,
  newSoftCluster,
  PIN,
  plain,
  program,
  READ_WRITE,
  ROOM,
} from './support/program.ts'

const WRAPPING = [attribute('CKA_WRAP', true), attribute('CKA_UNWRAP', true)]

const wrap = async (t: ExecutionContext, running: Awaited<ReturnType<typeof program>>, mechanism: number) => {
  const { p11, session } = running
  const [wrapping, key] = [await generateAes(t, p11, session, 32, WRAPPING), await generateAes(t, p11, session, 16)]
  const given = async (type: number) => done(t, p11.C_WrapKey(session, plain(type), wrapping, key, ROOM))
  return [await given(CKM.CKM_AES_KEY_WRAP), await given(mechanism)]
}

test('CKM_AES_KEY_WRAP uses the mapped vendor mechanism, and is invalid without a mapping', async (t) => {
  for (const [aesKeyWrapMapping, mechanism] of [
    ['no-pad', CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD],
    ['pkcs5-pad', CKM.CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD],
    ['zero-pad', CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD],
  ] as const) {
    const [one, other] = await wrap(t, await program(t, { aesKeyWrapMapping }), mechanism)
    t.deepEqual(one, other)
  }
  const { p11, session } = await program(t)
  const key = await generateAes(t, p11, session, 32, WRAPPING)
  const refused = p11.C_WrapKey(session, plain(CKM.CKM_AES_KEY_WRAP), key, key, ROOM)
  t.is(await code(refused), 'CKR_MECHANISM_INVALID')
})

test("a cluster's settings apply only to its own slot", async (t) => {
  const random = { bytes: (count: number) => new Uint8Array(randomBytes(count)) }
  const clients = [
    newSoftCluster({ clusterId: 'cluster-aaaaaaaaaaa' }),
    newSoftCluster({ clusterId: 'cluster-bbbbbbbbbbb' }),
  ]
  const p11 = openCryptoki({ engine, random, logger: memoryLogger() }).openConnection({
    clients,
    settings: DEFAULT_SETTINGS,
    ofClusters: [{ copyObject: true }, { aesKeyWrapMapping: 'no-pad' }],
  })
  await done(t, p11.C_Initialize())
  const seen: string[][] = []
  for (const slot of [1, 2]) {
    const session = await done(t, p11.C_OpenSession(slot, READ_WRITE))
    await done(t, p11.C_Login(session, CKU.CKU_USER, PIN))
    const key = await generateAes(t, p11, session, 32, WRAPPING)
    seen.push([
      await code(p11.C_CopyObject(session, key, [])),
      await code(p11.C_WrapKey(session, plain(CKM.CKM_AES_KEY_WRAP), key, key, ROOM)),
    ])
  }
  t.deepEqual(seen, [
    ['CKR_OK', 'CKR_MECHANISM_INVALID'],
    ['CKR_FUNCTION_NOT_SUPPORTED', 'CKR_OK'],
  ])
})
