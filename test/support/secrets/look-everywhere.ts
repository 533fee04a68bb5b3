import { createCipheriv, createPrivateKey, createPublicKey, type KeyObject, pbkdf2Sync, randomBytes } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { ecSec1, type KeyMaterial } from '@hsmlab/crypto'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import type { Heard } from '../bus/eavesdropper.ts'
import { agreement, hsmsOf, replaceHsm, succeeds } from '../cluster.ts'
import { files, type Programs, systemPrograms } from '../pkcs11.ts'
import { ADMIN, type CliLogin, type PermanentInstance, type Arguments } from '../instance.ts'
import type { CommandResult } from '../run.ts'
import { useKms } from './kms-secrets.ts'
import { useS3 } from './s3-secrets.ts'
import { filesIn, outputHaystack, busHaystacks } from './haystacks.ts'
import { findSecrets, type Secret } from './needles.ts'
import { type OpenedHsm, openHsms, rawPrivateKey, sealingKeyOf } from './opened-hsm.ts'
import { connectProgram, mechanism } from '@hsmlab/scenario/program'

/** A unique string that is also a valid password: 8 to 32 characters, without a colon. */
export const canary = (): string => `C${randomBytes(15).toString('hex').slice(0, 23)}`

const PASSWORDS = {
  first: canary(),
  changed: canary(),
  'set by the admin': canary(),
  "the admin's own": canary(),
  'wrong at pkcs11-tool': canary(),
  'wrong at cloudhsm-cli': canary(),
  'of nobody': canary(),
  'too long': `${canary()}${canary()}`,
  'without a user': canary(),
  'of a user who was deleted': canary(),
}
const ADMIN_NOW: CliLogin = { role: 'admin', pin: `admin:${PASSWORDS["the admin's own"]}` }
const alice = (password: string): CliLogin => ({ role: 'crypto-user', pin: `alice:${password}` })
const ALICE = alice(PASSWORDS['set by the admin'])

type Bench = Readonly<{ instance: PermanentInstance; programs: Programs; ran: CommandResult[] }>

const cli = async ({ instance, ran }: Bench, as: CliLogin | undefined, ...args: Arguments): Promise<CommandResult> => {
  const done = await instance.cloudhsmCli(as, ...args)
  ran.push(done)
  return done
}

/** Sends correct, wrong, malformed and changed passwords to every interface. */
const usePasswords = async (t: ExecutionContext, bench: Bench): Promise<void> => {
  const { programs, ran } = bench
  const named = ['--username', 'alice', '--role', 'crypto-user', '--password']
  const change = ['user', 'change-password', ...named]
  const admin = ['--username', 'admin', '--role', 'admin', '--password', PASSWORDS["the admin's own"]]
  // Users are never resynchronized, so an HSM that is unreachable now would never get alice.
  await agreement(bench.instance, 3)
  for (const [as, ...args] of [
    [ADMIN, 'user', 'change-password', ...admin],
    [ADMIN_NOW, 'user', 'create', ...named, PASSWORDS.first],
    [alice(PASSWORDS.first), ...change, PASSWORDS.changed],
    [ADMIN_NOW, ...change, PASSWORDS['set by the admin']],
    [undefined, 'login', ...named, PASSWORDS['set by the admin']],
    [ADMIN_NOW, 'user', 'create', '--username', 'bob', ...named.slice(2), PASSWORDS['of a user who was deleted']],
    [ADMIN_NOW, 'user', 'delete', '--username', 'bob', '--role', 'crypto-user'],
  ] as const) {
    const done = await cli(bench, as, ...args)
    t.is(done.status, 0, args.slice(0, 2).join(' '))
  }
  for (const [as, ...args] of [
    [alice(PASSWORDS['wrong at cloudhsm-cli']), 'key', 'list'],
    [{ ...ALICE, pin: `nobody:${PASSWORDS['of nobody']}` }, 'key', 'list'],
    [ADMIN_NOW, ...change, PASSWORDS['too long']],
  ] as const) {
    t.not((await cli(bench, as, ...args)).status, 0)
  }
  for (const pin of [`alice:${PASSWORDS['wrong at pkcs11-tool']}`, PASSWORDS['without a user']]) {
    const refused = await programs.tool('--login', '--pin', pin, '--list-objects')
    t.not(refused.status, 0)
    ran.push(refused)
  }
}

type UsedSecrets = Readonly<{ plain: Buffer; encrypted: Buffer; publicKeys: ReadonlyMap<string, KeyObject> }>

/** Creates keys as alice, and uses them with real programs. */
const useKeys = async (t: ExecutionContext, bench: Bench): Promise<UsedSecrets> => {
  const { programs, instance, ran } = bench
  const login = ['--login', '--pin', ALICE.pin]
  const publicKeys = new Map<string, KeyObject>()
  for (const [id, type] of [
    ['01', 'EC:prime256v1'],
    ['02', 'rsa:2048'],
  ] as const) {
    const generateArgs = ['--keypairgen', '--key-type', type, '--id', id, '--label', type, '--private', '--usage-sign']
    ran.push(await programs.succeeds(...login, ...generateArgs))
    publicKeys.set(id, createPublicKey(await readFile(await programs.exportKey(id))))
  }
  await writeFile(instance.file('digest'), randomBytes(32))
  const sign = ['--sign', '--mechanism', 'ECDSA', '--id', '01', ...files(programs, 'digest', 'signature')]
  ran.push(await programs.succeeds(...login, ...sign))

  const aes = [
    'key',
    'generate-symmetric',
    'aes',
    '--label',
    'aes',
    '--key-length-bytes',
    '32',
    '--attributes',
    'encrypt=true',
  ]
  t.is((await cli(bench, ALICE, ...aes)).status, 0)
  const program = await connectProgram(instance.ready.pkcs11Socket)
  t.teardown(program.close)
  const session = await program.openSession()
  await program.login(session, ALICE.pin)
  const [key = 0] = await program.find(session, { CKA_LABEL: Buffer.from('aes') })
  const plain = randomBytes(32)
  await program.done('C_EncryptInit', session, mechanism('CKM_AES_ECB'), key)
  const encrypted = await program.done('C_Encrypt', session, plain, 64)
  program.close()
  return { plain, encrypted: Buffer.from(encrypted as Uint8Array), publicKeys }
}

/** Creates and restores a backup, and takes an HSM away and back. Resolves to the sealing key of the HSM that was permanently removed. */
const shakeCluster = async (t: ExecutionContext, { instance }: Bench): Promise<Secret> => {
  const [first, , third] = await hsmsOf(instance)
  const sealingKey = await sealingKeyOf(instance.data, third?.availabilityZone ?? '', third?.hsmId ?? '')
  await replaceHsm(t, instance, third)
  await succeeds(t, instance, 'chaos', 'kill-hsm', first?.hsmId ?? '')
  await succeeds(t, instance, 'chaos', 'heal')
  await agreement(instance, 3)
  return { name: 'the sealing key of a deleted HSM', bytes: sealingKey ?? Buffer.alloc(0) }
}

const privateKeyOf = (material: KeyMaterial): KeyObject | undefined => {
  if (material._tag === 'rsa-private') {
    return createPrivateKey({ key: Buffer.from(material.pkcs8), format: 'der', type: 'pkcs8' })
  }
  if (material._tag !== 'ec-private') return undefined
  const key = Buffer.from(ecSec1(material.curve, material.scalar))
  return createPrivateKey({ key, format: 'der', type: 'sec1' })
}

/** The secret components of a private key. */
const partsOf = (name: string, key: KeyObject): ReadonlyArray<Secret> => {
  const { d, p, q, dp, dq, qi } = key.export({ format: 'jwk' })
  return Object.entries({ d, p, q, dp, dq, qi }).flatMap(([part, text]) =>
    text === undefined ? [] : [{ name: `${part} of ${name}`, bytes: Buffer.from(text, 'base64url') }],
  )
}

const recordOf = ({ state }: OpenedHsm, label: string): KeyRecord => {
  const isPrivate = ({ fixed }: KeyRecord): boolean => fixed.CKA_CLASS !== 'CKO_PUBLIC_KEY'
  const found = [...state.keys.values()].find(
    (record) => record.mutable.CKA_LABEL === Buffer.from(label).toString('base64') && isPrivate(record),
  )
  if (found === undefined) throw new Error(`there is no ${label}`)
  return found
}

const samePublicKey = (key: KeyObject | undefined, other: KeyObject | undefined): boolean =>
  key !== undefined && other !== undefined && createPublicKey(key).equals(other)

/** Alice's keys as one HSM stores them. Each key is verified to be the key that the programs used. */
const keysIn = (
  t: ExecutionContext,
  hsm: OpenedHsm,
  { plain, encrypted, publicKeys }: UsedSecrets,
): ReadonlyArray<Secret> => {
  const aes = hsm.materialOf(recordOf(hsm, 'aes'))
  if (aes._tag !== 'secret') throw new Error('the AES key is none')
  const cipher = createCipheriv('aes-256-ecb', aes.value, null).setAutoPadding(false)
  t.deepEqual(Buffer.concat([cipher.update(plain), cipher.final()]), encrypted, 'it encrypts as the HSM did')
  const pairs = [
    ['01', 'EC:prime256v1'],
    ['02', 'rsa:2048'],
  ] as const
  return [
    { name: 'the AES key', bytes: Buffer.from(aes.value) },
    ...pairs.flatMap(([id, label]) => {
      const key = privateKeyOf(hsm.materialOf(recordOf(hsm, label)))
      t.true(samePublicKey(key, publicKeys.get(id)), `${label} belongs to its public key`)
      return key === undefined ? [] : partsOf(label, key)
    }),
  ]
}

/** The HSM's internal secrets. Each is verified to be the real secret. */
const ownSecrets = (t: ExecutionContext, hsm: OpenedHsm): ReadonlyArray<Secret> => {
  const { hsmId, identity, identityKey, staticKey, maskingKey, clusterKey, verifierOf } = hsm
  for (const [type, raw, publicKeyText] of [
    ['ed25519', identityKey, identity.identityKey],
    ['x25519', staticKey, identity.staticKey],
  ] as const) {
    const { x = '' } = createPublicKey(rawPrivateKey(type, raw)).export({ format: 'jwk' })
    t.is(Buffer.from(x, 'base64url').toString('base64'), publicKeyText)
  }
  const verifier = verifierOf('alice')
  const [iterations, saltSize] = [verifier.readUInt32BE(0), verifier.readUInt32BE(4)]
  const hash = verifier.subarray(-32)
  const salt = verifier.subarray(8, 8 + saltSize)
  const password = PASSWORDS['set by the admin']
  t.deepEqual(pbkdf2Sync(password, salt, iterations, hash.length, 'sha256'), hash)
  const certified = privateKeyOf(clusterKey)
  t.true(samePublicKey(certified, createPublicKey(hsm.state.clusterCertificate ?? '')), "it is the certificate's key")
  return [
    { name: 'the masking key', bytes: maskingKey },
    { name: `the identity key of ${hsmId}`, bytes: identityKey },
    { name: `the channel key of ${hsmId}`, bytes: staticKey },
    { name: "the hash of alice's password", bytes: hash },
    ...(certified === undefined ? [] : partsOf('the cluster key', certified)),
  ]
}

/** Exercises an instance, stops it, extracts the secrets from its HSMs, and searches all its output for them. */
export const looksEverywhere = async (
  t: ExecutionContext,
  instance: PermanentInstance,
  store: string | undefined,
  heard: () => ReadonlyArray<Heard>,
): Promise<void> => {
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const bench: Bench = { instance, programs, ran: [] }
  // `useKms` logs in with the admin's initial password.
  const ofAws = [...(await useKms(t, instance)), ...(await useS3(t, instance))]
  await usePasswords(t, bench)
  const used = await useKeys(t, bench)
  const destroyed = await shakeCluster(t, bench)
  const inspections = [['status'], ['env'], ['replay'], ['replay', '--json'], ['replay', '--verify'], ['audit', 'show']]
  inspections.push(['events', '--all'], ['events', '--all', '--json'])
  for (const args of inspections) bench.ran.push(await instance.hsmlab(...args))
  bench.ran.push(await cli(bench, ALICE, 'key', 'list', '--verbose'))
  await instance.stop()

  const hsms = await openHsms(instance.data)
  t.is(hsms.length, 3)
  const passwords = Object.entries(PASSWORDS).map(([name, text]) => ({ name, bytes: Buffer.from(text) }))
  const inside = hsms.flatMap((hsm) => [...keysIn(t, hsm, used), ...ownSecrets(t, hsm)])
  const sealedAway = hsms.flatMap(({ hsmId, deviceKeys: { macKey, sealingKey } }) => [
    { name: `the sealing key of ${hsmId}`, bytes: sealingKey },
    { name: `the MAC key of ${hsmId}`, bytes: macKey },
  ])
  // The three HSMs have the same keys, so remove the duplicates.
  const unique = [...passwords, ...inside, ...ofAws, destroyed].filter(
    ({ bytes }, i, all) => all.findIndex((each) => each.bytes.equals(bytes)) === i,
  )

  const { output, errors } = instance.said()
  const disk = [...(await filesIn(instance.data)), ...(store === undefined ? [] : await filesIn(store))]
  const everywhere = [
    ...disk,
    ...busHaystacks(heard()),
    outputHaystack(bench.ran),
    { name: 'what the instance printed', bytes: Buffer.from(output + errors) },
  ]
  const size = everywhere.reduce((sum, { bytes }) => sum + bytes.length, 0)
  t.log(`${unique.length} secrets, ${disk.length} files, ${heard().length} messages, ${Math.round(size / 1e6)} MB`)
  t.deepEqual(findSecrets(unique, everywhere), [])
  // The device.key file simulates tamper-protected memory. Anyone who copies it with the HSM's folder has the HSM's secrets.
  const isDeviceKey = (name: string): boolean => name.endsWith('/device.key')
  t.deepEqual(
    findSecrets(
      sealedAway,
      everywhere.filter(({ name }) => !isDeviceKey(name)),
    ),
    [],
  )
  const inCells = findSecrets(
    sealedAway,
    everywhere.filter(({ name }) => isDeviceKey(name)),
  )
  t.is(inCells.length, sealedAway.length, 'they are found where they are')
}
