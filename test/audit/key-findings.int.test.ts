import { createCipheriv, createPrivateKey, createPublicKey } from 'node:crypto'
import { readFile, rm, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { approversIn } from '../support/approvers.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { ADMIN, type CliLogin, dataOf, type Instance, startInstance, USER1 } from '../support/instance.ts'
import { hasTools } from '../support/tools.ts'
import { until } from '../support/until.ts'
import {
  cliOf,
  cryptoUser,
  extractAs,
  findingNamed,
  KNOWN_KEY,
  namesOf,
  reportOf,
  runFix,
  runSignedFix,
} from './findings-setup.ts'

const KEEPER = cryptoUser('keeper')
const ONLY_WRAP = 'wrap=true extractable=false sign=false verify=false'
const EXTRACTABLE = /^(readable-key|extractable-.*)$/

const hasClient = (t: ExecutionContext): boolean => hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so', 'bash')

const stepsOn = (t: ExecutionContext, instance: Instance) => {
  const cli = cliOf(t, instance)
  const set = (as: CliLogin, label: string, name: string, value: boolean) =>
    cli(as, `key set-attribute --filter attr.label=${label} --name ${name} --value ${value}`)
  return {
    cli,
    set,
    user: (name: string) => cli(ADMIN, `user create --username ${name} --role crypto-user --password password1`),
    aes: (as: CliLogin, label: string, attributes: string) =>
      cli(as, `key generate-symmetric aes --label ${label} --key-length-bytes 32 --attributes ${attributes}`),
    trust: async (label: string, user: string) => {
      await cli(KEEPER, `key share --filter attr.label=${label} --username ${user} --role crypto-user`)
      await set(ADMIN, label, 'trusted', true)
    },
  }
}

type KeyList = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ attributes: Readonly<Record<string, string>> }>> }>

/** Whether the bytes are the key: by the check value of an AES key, or the public point of a private key. */
const isValueOf = async (instance: Instance, owner: string, label: string, value: Buffer): Promise<boolean> => {
  const listed = await instance.cloudhsmCli(
    cryptoUser(owner),
    'key',
    'list',
    '--verbose',
    '--filter',
    `attr.label=${label}`,
  )
  const attributes = dataOf<KeyList>(listed).matched_keys[0]?.attributes ?? {}
  if (attributes['key-type'] === 'aes') {
    const block = createCipheriv('aes-256-ecb', value, null).update(Buffer.alloc(16))
    return attributes['check-value'] === `0x${block.toString('hex', 0, 3)}`
  }
  const spki = createPublicKey(createPrivateKey({ key: value, format: 'der', type: 'pkcs8' })).export({
    format: 'der',
    type: 'spki',
  })
  return attributes['ec-point']?.endsWith(spki.subarray(-64).toString('hex')) === true
}

test.serial(
  'PyKCS11 extracts exactly the keys that are reported as extractable, and none after the fixes',
  async (t) => {
    if (!hasClient(t)) return
    const instance = await startInstance(t, { args: ['--allow-rule', 'non-sensitive-key'] })
    const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
    if (programs === undefined) return
    const { cli, set, user, aes, trust } = stepsOn(t, instance)
    for (const name of ['keeper', 'alice', 'bob', 'carol']) await user(name)
    await aes(USER1, 'plain', 'encrypt=true')
    await aes(USER1, 'readable', 'sensitive=false wrap-with-trusted=true')
    await aes(USER1, 'sealed', 'extractable=false')
    await aes(USER1, 'guarded', 'wrap-with-trusted=true')
    await cli(USER1, 'key generate-asymmetric-pair ec --curve secp256r1 --public-label verifier --private-label signer')
    await aes(KEEPER, 'decrypts', `${ONLY_WRAP} decrypt=true`)
    await aes(KEEPER, 'unwraps', `${ONLY_WRAP} unwrap=true`)
    await writeFile(instance.file('known'), KNOWN_KEY)
    const imported = [
      '--private',
      '--write-object',
      'known',
      '--type',
      'secrkey',
      '--key-type',
      'AES:32',
      '--label',
      'imported',
    ]
    await programs.succeeds('--login', '--pin', KEEPER.pin, ...imported, '--sensitive', '--private')
    for (const [name, value] of [
      ['wrap', true],
      ['encrypt', false],
      ['decrypt', false],
    ] as const)
      await set(KEEPER, 'imported', name, value)
    for (const [name, label] of [
      ['alice', 'decrypts'],
      ['bob', 'imported'],
      ['carol', 'unwraps'],
    ] as const) {
      await trust(label, name)
      await aes(cryptoUser(name), `of-${name}`, 'wrap-with-trusted=true')
    }

    const extracted = async () => {
      const ways: Record<string, ReadonlyArray<string>> = {}
      for (const owner of ['user1', 'alice', 'bob', 'carol']) {
        for (const [label, values] of await extractAs(t, instance, owner)) {
          const [value] = values.values()
          if (value === undefined) continue
          t.true(
            [...values.values()].every((each) => each.equals(value)) &&
              (await isValueOf(instance, owner, label, value)),
            label,
          )
          ways[label] = [...values.keys()]
        }
      }
      return ways
    }
    const before = await reportOf(instance)
    t.deepEqual(namesOf(before, EXTRACTABLE), [
      'extractable-key/plain',
      'extractable-key/signer',
      'extractable-through-trusted-key/of-alice',
      'extractable-through-trusted-key/of-bob',
      'extractable-through-trusted-key/of-carol',
      'readable-key/readable',
    ])
    t.deepEqual(namesOf(before, /^trusted/), [
      'trusted-key-not-generated/imported',
      'trusted-key-with-other-uses/decrypts',
      'trusted-key-with-other-uses/imported',
    ])
    t.deepEqual(await extracted(), {
      plain: ['known', 'decrypt'],
      signer: ['known', 'decrypt'],
      readable: ['read'],
      'of-alice': ['decrypt'],
      'of-bob': ['known'],
      'of-carol': ['unwrap'],
    })

    for (const each of before.findings) if (EXTRACTABLE.test(each.rule)) await runFix(t, instance, each)
    const after = await reportOf(instance)
    t.deepEqual(namesOf(after, EXTRACTABLE), [])
    t.deepEqual(namesOf(after, /^trusted/), [])
    t.deepEqual(await extracted(), {})

    // The current attributes are safe. Only the history shows the earlier exposure.
    t.deepEqual(namesOf(after, /^(exported|once)/), [
      'exported-key/of-alice',
      'exported-key/of-bob',
      'exported-key/of-carol',
      'exported-key/plain',
      'exported-key/readable',
      'exported-key/signer',
    ])
    const exported = findingNamed(after, 'exported-key/plain')
    t.like(exported.mend, { needsNewKey: true, commands: [] })
    const proof = await instance.hsmlab('audit', 'prove', exported.evidence[0]?.reference ?? '')
    await writeFile(instance.file('proof'), proof.stdout)
    t.regex(
      (await instance.hsmlab('audit', 'check', 'proof', '--key', `${instance.data}/audit-log/keys`)).text,
      /CN_WRAP_KEY/,
    )
    const earlier = await reportOf(instance, '--at', new Date(before.atMicros / 1000).toISOString())
    const idsOf = ({ findings }: typeof before) =>
      findings.filter(({ rule }) => rule !== 'unused-key').map(({ id }) => id)
    t.deepEqual(idsOf(earlier), idsOf(before))
  },
)

test.serial('after all findings of a cluster are fixed, PyKCS11 extracts no key', async (t) => {
  if (!hasClient(t)) return
  const instance = await startInstance(t)
  const people = approversIn(t, instance)
  if (people === undefined) return
  const { cli, user, aes, trust } = stepsOn(t, instance)
  await user('keeper')
  await aes(KEEPER, 'vault', ONLY_WRAP)
  await trust('vault', 'user1')
  await aes(USER1, 'guarded', 'wrap-with-trusted=true')
  await aes(USER1, 'idle', 'extractable=false destroyable=false')
  await cli(
    USER1,
    'key generate-asymmetric-pair ec --curve secp256r1 --public-label verifier --private-label signer --private-attributes extractable=false sign=true',
  )
  await cli(USER1, 'crypto sign ecdsa --key-filter attr.label=signer --hash-function sha256 --data aGk=')
  await cli(USER1, 'key wrap aes-no-pad --payload-filter attr.label=guarded --wrapping-filter attr.label=vault')
  t.is((await instance.configure('configure-pkcs11', '--disable-key-availability-check')).status, 0)
  const first = await until(
    () => reportOf(instance),
    (report) => !namesOf(report).includes('unused-key/signer'),
  )
  t.deepEqual(namesOf(first), [
    'admin-without-mfa/admin',
    'availability-check-off/pkcs11',
    'no-quorum',
    'one-admin',
    'unused-key/idle',
  ])
  for (const name of ['availability-check-off/pkcs11', 'one-admin', 'unused-key/idle'])
    await runFix(t, instance, findingNamed(first, name))

  const signing = (name: string) => {
    const token = instance.file(`${name}.token`)
    return { token, sign: () => people.signAll(name, token) }
  }
  const second = await reportOf(instance)
  for (const name of ['admin', 'admin2']) {
    const lines = { before: [], after: [await people.keyPair(name)] }
    await runSignedFix(t, instance, findingNamed(second, `admin-without-mfa/${name}`), { ...signing(name), ...lines })
  }
  const quorum = findingNamed(await reportOf(instance), 'no-quorum')
  t.deepEqual(quorum.mend.typed, findingNamed(first, 'no-quorum').mend.typed)
  const [login = '', ...after] = quorum.mend.typed ?? []
  await rm(instance.file('admin.token'))
  await runSignedFix(t, instance, quorum, { ...signing('admin'), before: [login, 'password1'], after })

  const clean = await instance.hsmlab('audit', 'findings', '--key-manager', 'keeper', '--sarif', 'clean.sarif')
  t.like(clean, { status: 0, text: 'No findings.\n' })
  t.like(JSON.parse(await readFile(instance.file('clean.sarif'), 'utf8')), { runs: [{ results: [] }] })
  const tried = await extractAs(t, instance, 'user1')
  t.deepEqual(Object.fromEntries([...tried].map(([label, ways]) => [label, ways.size])), {
    guarded: 0,
    signer: 0,
    vault: 0,
  })
  t.deepEqual(namesOf(await reportOf(instance)), [])
})

test.serial(
  'a trusted key is evaluated by its whole history, and by the programs that log in as its owner',
  async (t) => {
    if (!hasClient(t)) return
    const instance = await startInstance(t)
    const { cli, set, aes } = stepsOn(t, instance)
    await aes(USER1, 'reformed', 'wrap=true decrypt=true sign=false verify=false')
    await set(USER1, 'reformed', 'decrypt', false)
    await set(USER1, 'reformed', 'extractable', false)
    await set(ADMIN, 'reformed', 'trusted', true)
    await aes(USER1, 'guarded', 'wrap-with-trusted=true')
    // CloudHSM CLI does not count as an application.
    await cli(USER1, 'key wrap aes-no-pad --payload-filter attr.label=guarded --wrapping-filter attr.label=reformed')
    const byLife = ['trusted-key-extractable/reformed', 'trusted-key-with-other-uses/reformed']
    t.deepEqual(namesOf(await reportOf(instance), /^trusted/), byLife)

    const waysOut = async () => [...((await extractAs(t, instance, 'user1')).get('guarded')?.keys() ?? [])]
    t.deepEqual(await waysOut(), [])
    // That program has used a key as user1.
    const report = await until(
      () => reportOf(instance),
      (each) => namesOf(each, /^trusted/).length === 3,
    )
    t.regex(
      findingNamed(report, 'extractable-through-trusted-key/guarded').message,
      /can be changed to decrypt by user1/,
    )
    await set(USER1, 'reformed', 'decrypt', true)
    t.deepEqual(await waysOut(), ['decrypt'])
    const owned = findingNamed(report, 'trusted-key-of-application/reformed')
    t.regex(owned.message, /belongs to user1, as whom .+ logs in/)
    t.true(owned.evidence.some(({ reference }) => reference?.startsWith('key-uses/')))
    await runFix(t, instance, owned)
    t.deepEqual(namesOf(await reportOf(instance), /^trusted|through/), [])
  },
)
