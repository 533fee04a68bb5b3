/** Random histories on real HSMs. After each step, real clients try every user on every key, and the audit must agree for that moment. */
import { constants, createHash, generateKeyPairSync, privateEncrypt } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import { digestInfo } from '@hsmlab/crypto'
import { handleText, type KeyHandle, type Username } from '@hsmlab/domain'
import { APPROVAL_REQUIRED } from '@hsmlab/domain/hsm'
import { payloadOf } from '@hsmlab/event-store'
import { realCluster } from '@hsmlab/hsm-node/testing'
import { CKM, NO_PARAMETER, outcomeOf } from '@hsmlab/pkcs11'
import { userHistoryIn } from '../../src/key-history/user-history.ts'
import type { Holder } from '../../src/key-history/holder.ts'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import { logs, memoryLog } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'

const SEEDS = [1, 4]
const STEPS = 30
const SPLIT_STEPS = 3
const ROLES = {
  user1: 'crypto-user',
  bob: 'crypto-user',
  carol: 'crypto-user',
  admin: 'admin',
  eve: 'admin',
} as const
type Name = keyof typeof ROLES
const NAMES = Object.keys(ROLES) as ReadonlyArray<Name>

const password = () => utf8Bytes('password1')
const FACTOR = generateKeyPairSync('rsa', { modulusLength: 2048 })
const PUBLIC_KEY = toBase64(FACTOR.publicKey.export({ type: 'spki', format: 'der' }))
const sign = (digest: Uint8Array) =>
  toBase64(
    privateEncrypt({ key: FACTOR.privateKey, padding: constants.RSA_PKCS1_PADDING }, digestInfo('SHA-256', digest)),
  )

const accessText = (user: string, key: string, ...conditions: ReadonlyArray<string | false | undefined>): string =>
  [user, key, ...conditions].filter(Boolean).join(' ')

const claimsAt = (holders: ReadonlyArray<Holder>, atMicros: number): ReadonlyArray<string> =>
  holders
    .filter(({ fromMicros, untilMicros = Infinity }) => fromMicros <= atMicros && atMicros < untilMicros)
    .map(({ user, key, needsMfa, needsOpenSession, approvals }) =>
      accessText(user, key, needsMfa && 'mfa', needsOpenSession && 'session', approvals !== undefined && 'quorum'),
    )
    .sort()

const openLab = async (seed: number) => {
  const cluster = await realCluster(seed)
  const { client, admin, settled, clock, cut } = cluster
  const keys: KeyHandle[] = []
  const held = new Map<Name, Application>()
  let draws = 0
  const pick = <Item>(items: ReadonlyArray<Item>): Item =>
    items[
      createHash('sha256')
        .update(`${seed} ${(draws += 1)}`)
        .digest()
        .readUInt32BE() % items.length
    ]!
  const open = () => client.openApplication('test', { keyAvailabilityCheck: false })
  const challenges = async (application: Application) =>
    right(await settled(application.quorum.challenges())).map((unsigned) => ({
      unsigned,
      signed: sign(Buffer.from(unsigned, 'base64')),
    }))
  /** Logs in with the password, and then with the second factor too. */
  const logIn = async (application: Application, name: Name): Promise<'password' | 'mfa' | undefined> => {
    if (E.isRight(await settled(application.login(ROLES[name], name, password())))) return 'password'
    const signed = await challenges(application)
    return E.isRight(await settled(application.login(ROLES[name], name, password(), signed))) ? 'mfa' : undefined
  }
  const as = async (name: Name, work: (application: Application) => Promise<unknown>): Promise<void> => {
    const application = open()
    if ((await logIn(application, name)) !== undefined) await work(application)
    await settled(application.close())
  }
  const release = async (name: Name): Promise<void> => {
    await settled(held.get(name)?.close() ?? Promise.resolve())
    held.delete(name)
  }
  const setPassword = (by: Application, name: Name, change = {}) =>
    settled(by.changePassword(name as Username, ROLES[name], password(), change))
  const share = (shared: boolean) => (name: Name) =>
    as('user1', (owner) => settled(owner.changeKey(pick(keys), { share: { username: name as Username, shared } })))
  const steps = {
    create: (name: Name) => settled(admin.createUser(name as Username, ROLES[name], password())),
    delete: (name: Name) => settled(admin.deleteUser(name as Username, ROLES[name])),
    share: share(true),
    unshare: share(false),
    reset: (name: Name) => setPassword(admin, name),
    mfa: (name: Name) =>
      as(name, async (own) => setPassword(own, name, { publicKey: PUBLIC_KEY, signed: await challenges(own) })),
    lock: async (name: Name) => {
      const guesser = open()
      for (let guess = 0; guess < 6; guess += 1) await settled(guesser.login(ROLES[name], name, utf8Bytes('password2')))
      await settled(guesser.close())
    },
    hold: async (name: Name) => {
      await release(name)
      held.set(name, open())
      await logIn(held.get(name)!, name)
    },
    release,
    generate: () =>
      as('user1', async (owner) => {
        const template = { CKA_VALUE_LEN: 32, CKA_TOKEN: true, CKA_ENCRYPT: true }
        keys.push(right(await settled(owner.generateKey(template, { mechanism: CKM.CKM_AES_KEY_GEN, tag: 0 }))).handle)
      }),
    destroy: () => as('user1', (owner) => settled(owner.destroyKey(keys[0]!))),
    quorum: () => settled(admin.quorum.setValue('user', 2)),
  }
  const usableKeys = async (application: Application): Promise<ReadonlyArray<string>> => {
    const mechanism = { type: CKM.CKM_AES_ECB, parameter: NO_PARAMETER }
    const results = await settled(
      Promise.all(keys.map((key) => application.encrypt(key, mechanism, new Uint8Array(16)))),
    )
    return keys.filter((_, at) => E.isRight(results[at]!)).map(handleText)
  }
  /** An admin sets the password of the owner, and gets the owner's keys. */
  const tryUser = async (application: Application, name: Name, condition: string | false) => {
    if (ROLES[name] === 'crypto-user')
      return (await usableKeys(application)).map((key) => accessText(name, key, condition))
    const reset = await setPassword(application, 'user1')
    const needsQuorum = E.isLeft(reset) && reset.left.message === APPROVAL_REQUIRED.message
    if (E.isLeft(reset) && !needsQuorum && outcomeOf(reset.left) === 'refused') return []
    const found: string[] = []
    await as('user1', async (owner) => found.push(...(await usableKeys(owner))))
    return found.map((key) => accessText(name, key, condition, needsQuorum && 'quorum'))
  }
  const tryAll = async (): Promise<ReadonlyArray<string>> => {
    const found: string[] = []
    for (const name of NAMES) {
      const [fresh, old] = [open(), held.get(name)]
      const login = await logIn(fresh, name)
      if (login !== undefined) found.push(...(await tryUser(fresh, name, login === 'mfa' && 'mfa')))
      else if (old !== undefined) found.push(...(await tryUser(old, name, 'session')))
      await settled(fresh.close())
    }
    return found
  }
  const cutOff = async (...zones: ReadonlyArray<number>): Promise<void> => {
    cut.clear()
    for (const zone of zones) cut.add(zone)
    await clock.advance(15_000)
  }
  const readLogs = async () => {
    const sources = cluster.hsms.map(async ({ store }, zone) => {
      const payloads: Uint8Array[] = []
      right(await store.read(0, Infinity, (_position, record) => void payloads.push(payloadOf(record))))
      return memoryLog(cluster.hsmIds[zone]!, payloads)
    })
    return logs(await Promise.all(sources))
  }
  return { ...cluster, keys, pick, steps, tryAll, cutOff, readLogs }
}

for (const seed of SEEDS)
  test(`the audit lists exactly those who could use a key at each moment, with seed ${seed}`, async (t) => {
    const { clock, keys, pick, steps, tryAll, cutOff, readLogs, close } = await openLab(seed)
    const moments: Array<Readonly<{ step: string; atMicros: number; found: ReadonlyArray<string> }>> = []
    const run = async (step: keyof typeof steps, name: Name, look = tryAll): Promise<void> => {
      await steps[step](name)
      await clock.advance(10)
      const atMicros = clock.wallMicros()
      await clock.advance(10)
      moments.push({ step: `${step} ${name}`, atMicros, found: [...new Set(await look())].sort() })
    }
    const someone = () => pick(['bob', 'bob', 'carol', 'eve'] as const)
    for (const name of ['bob', 'carol', 'eve'] as const) await steps.create(name)
    await run('generate', 'user1')
    await run('share', 'bob')
    await run('generate', 'user1')
    const ordinary = [
      'create',
      'delete',
      'share',
      'share',
      'unshare',
      'reset',
      'mfa',
      'lock',
      'hold',
      'release',
    ] as const
    for (let count = 0; count < STEPS; count += 1) await run(pick(ordinary), someone())
    await run('destroy', 'user1')
    for (const name of NAMES) await steps.release(name)
    for (const name of ['bob', 'carol', 'eve'] as const)
      for (const step of ['create', 'reset'] as const) await steps[step](name)
    if (seed % 2 === 0) await run('quorum', 'admin')
    // One HSM misses the last steps. Clients try both sides, which never meet.
    const onBothSides = async (): Promise<ReadonlyArray<string>> => {
      const found = await tryAll()
      await cutOff(0, 1)
      const more = await tryAll()
      await cutOff(2)
      return [...found, ...more]
    }
    await cutOff(2)
    for (let count = 0; count < SPLIT_STEPS; count += 1)
      await run(pick(['delete', 'share', 'unshare'] as const), someone(), onBothSides)

    const read = await readLogs()
    const ofKeys = await Promise.all(keys.map((key) => keyHistoryIn(read, handleText(key), {})))
    const ofUsers = await Promise.all(NAMES.map((name) => userHistoryIn(read, name, {})))
    for (const histories of [ofKeys.map(right), ofUsers.map(right)]) {
      const holders = histories.flatMap(({ access }) => access?.holders ?? [])
      for (const { step, atMicros, found } of moments) t.deepEqual(claimsAt(holders, atMicros), found, step)
    }
    await close()
  })
