import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { KMS } from '@aws-sdk/client-kms'
import { alterRecord } from '../event-log/damage-oracle.ts'
import type { KeyUse } from '@hsmlab/audit'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { startCluster } from '@hsmlab/testing'
import { historyOf } from '../support/audit/key-history.ts'
import { makeKey } from '../support/make-key.ts'
import { ownAddress, remotePrograms } from '../support/network.ts'
import { files, systemPrograms } from '../support/pkcs11.ts'
import { type Home, makeHome, PIN, upOnWarmHost, USER1 } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool, toolOf } from '../support/tools.ts'
import { outlivesFaults, ownModule, positionOfUse, signer, sumsOf, usesIn } from './key-uses-setup.ts'

const address = ownAddress()
const shared = shareInstance(test, { permanent: true, args: ['--listen', address] })

const usesDuring = async (home: Home, work: () => Promise<unknown>): Promise<ReadonlyArray<KeyUse>> => {
  const { length } = await usesIn(home)
  await work()
  return (await usesIn(home)).slice(length)
}

test.serial(
  'each single-part or multi-part operation of pkcs11-tool is one use, and a refusal has its reason',
  async (t) => {
    const instance = await shared()
    const programs = ownModule(t, instance)
    if (programs === undefined) return
    const { asUser, tool, seen } = programs
    const sign = await signer(instance, programs)
    await asUser(
      '--keygen',
      '--private',
      '--key-type',
      'AES:32',
      '--id',
      '02',
      '--usage-decrypt',
      '--usage-wrap',
      '--sensitive',
    )
    const cbc = ['--mechanism', 'AES-CBC-PAD', '--iv', '00'.repeat(16), '--id', '02']
    const verify = ['--verify', '--mechanism', 'ECDSA-SHA256', '--id', '01', '--signature-file', seen('signature')]
    const started = Date.now()
    const uses = await usesDuring(instance, async () => {
      await sign()
      await sign()
      await asUser(...verify, '--input-file', seen('message'))
      await asUser('--encrypt', ...cbc, ...files(programs, 'message', 'sealed'))
      await asUser('--decrypt', ...cbc, ...files(programs, 'sealed', 'opened'))
      await tool('--login', '--pin', PIN, ...verify, '--input-file', seen('sealed'))
      await tool(
        '--login',
        '--pin',
        PIN,
        '--sign',
        '--mechanism',
        'SHA256-RSA-PKCS',
        '--id',
        '01',
        ...files(programs, 'message', 'none'),
      )
    })
    t.deepEqual(sumsOf(uses), {
      'user1 pkcs11-tool sign': 2,
      'user1 pkcs11-tool verify': 1,
      'user1 pkcs11-tool encrypt': 1,
      'user1 pkcs11-tool decrypt': 1,
      'user1 pkcs11-tool verify CKR_SIGNATURE_INVALID': 1,
      'user1 pkcs11-tool sign CKR_KEY_TYPE_INCONSISTENT': 1,
    })
    t.regex(uses.at(-1)?.refusal?.reason ?? '', /CKM_SHA256_RSA_PKCS/)
    for (const { minuteMicros, clusterId } of uses) {
      t.is(clusterId, instance.ready.clusters[0]?.clusterId ?? '')
      t.true(
        minuteMicros % 60_000_000 === 0 && minuteMicros / 1000 > started - 60_000 && minuteMicros / 1000 <= Date.now(),
      )
    }
  },
)

test.serial("uses are counted over the network, and without a program name through p11-kit's library", async (t) => {
  const instance = await shared()
  const [remote, local] = [await remotePrograms(t, instance, address), systemPrograms(t, instance)]
  if (remote === undefined || local === undefined) return
  const signers = [await signer(remote.home, remote, '03'), await signer(instance, local, '04', 'ECDSA')]
  const uses = await usesDuring(instance, () => Promise.all(signers.map((sign) => sign())))
  t.deepEqual(sumsOf(uses), { 'user1 pkcs11-tool sign': 1, 'user1 pkcs11 sign': 1 })
})

test.serial('wraps by cloudhsm-cli are counted for the wrapping key, and uses by KMS are not counted', async (t) => {
  const instance = await shared()
  const reference = await makeKey(t, instance, 'wrapper')
  await makeKey(t, instance, 'payload')
  const wrap = [
    'key',
    'wrap',
    'aes-pkcs5-pad',
    '--payload-filter',
    'attr.label=payload',
    '--wrapping-filter',
    'attr.label=wrapper',
  ]
  const uses = await usesDuring(instance, async () => {
    await instance.cloudhsmCli(USER1, ...wrap)
    await instance.cloudhsmCli(
      USER1,
      'key',
      'set-attribute',
      '--filter',
      'attr.label=wrapper',
      '--name',
      'wrap',
      '--value',
      'true',
    )
    t.like(await instance.cloudhsmCli(USER1, ...wrap), { status: 0 })
    const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
    const kms = new KMS({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
    t.teardown(() => kms.destroy())
    await kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('in the key store') })
  })
  t.deepEqual(sumsOf(uses), { 'user1 cloudhsm-cli wrap': 1 })
  t.like(
    (await historyOf(instance, 'wrapper')).totals.map(({ kind, what, detail }) => [kind, what, detail.split(':')[0]]),
    [
      ['refusal', 'wrap', 'CKR_KEY_FUNCTION_NOT_PERMITTED'],
      ['use', 'wrap', ''],
    ],
  )
  t.deepEqual(new Set(uses.map(({ handle }) => handle)), new Set([Number(reference)]))
})

test.serial('a message that Java encrypts in parts is one use', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const instance = await shared()
  const args = [
    'key',
    'generate-symmetric',
    'aes',
    '--label',
    'java',
    '--key-length-bytes',
    '32',
    '--attributes',
    'encrypt=true',
  ]
  await instance.cloudhsmCli(USER1, ...args)
  const env = { ...process.env, HSMLAB_DATA: instance.data, HSM_USER: 'user1', HSM_PASSWORD: 'password1' }
  const uses = await usesDuring(instance, async () => {
    const { status, text } = await run(toolOf(t, 'java'), ['-cp', jar, join(root, 'test/audit/Uses.java'), 'java'], {
      env,
    })
    t.is(status, 0, text)
  })
  t.deepEqual(sumsOf(uses), { 'user1 java encrypt': 2 })
})

test.serial("a test's own client is counted, and all session keys count as one", async (t) => {
  const cluster = await startCluster()
  t.teardown(() => cluster.stop())
  const hsm = await cluster.login()
  const template = {
    CKA_CLASS: 'CKO_SECRET_KEY',
    CKA_KEY_TYPE: 'CKK_GENERIC_SECRET',
    CKA_VALUE_LEN: 32,
    CKA_SIGN: true,
  } as const
  for (let keys = 0; keys < 3; keys += 1) {
    const { handle } = await hsm.generateKey(
      { ...template, CKA_TOKEN: false },
      { mechanism: CKM.CKM_GENERIC_SECRET_KEY_GEN, tag: 1 },
    )
    await hsm.sign(handle, { type: CKM.CKM_SHA256_HMAC, parameter: NO_PARAMETER }, Buffer.from('message'))
  }
  const uses = await usesIn({ data: cluster.dataDirectory })
  t.deepEqual([sumsOf(uses), new Set(uses.map(({ handle }) => handle))], [{ 'user1 tests sign': 3 }, new Set([0])])
})

test.serial('kill -9 leaves a gap and loses no read, and a full disk stops reads but not signing', (t) =>
  outlivesFaults(t),
)

test.serial(
  'a saved state has the latest uses, and a damaged use log is reported permanently without stopping the instance',
  async (t) => {
    const instance = await shared()
    const programs = ownModule(t, instance)
    if (programs === undefined) return
    await (
      await signer(instance, programs, '05')
    )()
    await instance.hsmlab('save', 'state.tgz')
    const home = await makeHome(t)
    const restored = await upOnWarmHost(t, home, '--from', instance.file('state.tgz'))
    t.deepEqual(await usesIn(home), await usesIn(instance))
    const there = ownModule(t, { ...home, ...restored })
    if (there === undefined) return
    await (
      await signer(home, there, '06')
    )()
    const before = await usesIn(home)
    t.regex((await home.hsmlab('audit', 'verify')).text, /^key-uses {2}\d+ records: complete and unaltered$/m)
    t.deepEqual((await historyOf(home, 'alias/hsmlab')).gaps, [])
    t.like(await home.hsmlab('replay', '--verify'), { status: 0 })
    await restored.stop()

    await alterRecord(join(home.data, 'key-uses'), await positionOfUse(home))
    await t.throwsAsync(usesIn(home), { message: /hsmlab repair key-uses/ })
    t.regex((await home.hsmlab('repair', '--yes')).text, /^Repaired key-uses\./)
    const after = await usesIn(home)
    t.is(after.length, before.length + 1)
    t.true(before.every((use, index) => after[index]?.operation === 'lost' || after[index]?.handle === use.handle))

    await rm(join(home.data, 'key-uses'), { recursive: true })
    const damaged = await upOnWarmHost(t, home)
    t.regex((await home.hsmlab('status')).text, /Uses of keys before \S+ may be missing/)
    const verified = await home.hsmlab('audit', 'verify')
    t.regex(verified.text, /^key-uses {2}NOT INTACT\n.*\n.*references from key-uses\/0 on name other records/m)
    t.is(verified.status, 4)
    await damaged.stop()
    t.true((await home.asked<{ removed: string[] }>('reset', '--yes')).removed.includes('key-uses'))
  },
)
