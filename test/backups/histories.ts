/**
 * Random histories of users, keys and KMS keys. The table follows the commands of CloudHSM CLI and KMS, and not the fields that
 * `hsmlab backup show` compares. An action draws its arguments blindly, so the HSMs refuse some of them.
 */
import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { seededWords } from '@hsmlab/ports/memory'
import { callJson } from '../cloudtrail/calls.ts'
import { type Arguments, type CliLogin, dataOf, type Instance } from '../support/instance.ts'
import { until } from '../support/until.ts'
import { type Clients, encrypt, keysIn, LIST_KEYS, type ListedKey, pairArguments, succeeded } from './clients.ts'

/** Each new password replaces the whole account, even if its text is the same. */
export type Account = Readonly<{ name: string; role: CliLogin['role']; password: string }>

/** `accounts` has the passwords that the history has set. `kmsKeys` maps an ARN to the decryption of an old ciphertext. */
export type World = Readonly<{
  instance: Instance
  clients: Clients
  accounts: Map<string, Account>
  kmsKeys: Map<string, () => Promise<void>>
  /** From 0 to `end`, which is excluded. */
  draw: (end: number) => number
}>

/** Resolves to a description, or to `undefined` if nothing has happened. */
type Action = (world: World) => Promise<string | undefined>

type KeyStore = Readonly<{ CustomKeyStoreId: string; ConnectionState: string }>

export const READY_MADE_PASSWORD = 'password1'
const NAMES = ['anna', 'bert', 'carl']
const LABELS = ['red', 'green', 'blue']
const PASSWORDS = [READY_MADE_PASSWORD, 'password2', 'password3', 'password4', 'password5']
const FAILURES_TO_LOCK = 6
const PENDING_DAYS = 7

export const loginOf = ({ name, role, password }: Account): CliLogin => ({ role, pin: `${name}:${password}` })

export const adminOf = (accounts: World['accounts']): Account => accounts.get('admin') ?? assert.fail('no admin')

export const callKms = <A>({ clients }: World, operation: string, input: object = {}): Promise<A> =>
  callJson<A>(clients.endpoint, 'kms', operation, input)

const pick = <A>({ draw }: World, choices: ReadonlyArray<A>): A | undefined => choices[draw(choices.length || 1)]
const pickText = (world: World, choices: ReadonlyArray<string>): string => pick(world, choices) ?? ''
const accountsWhere = ({ accounts }: World, holds: (account: Account) => boolean): ReadonlyArray<Account> =>
  [...accounts.values()].filter(holds)
const isCryptoUser = ({ role }: Account): boolean => role === 'crypto-user'
/** The first admin must always be able to log in. */
const isExpendable = ({ name }: Account): boolean => name !== 'admin'
const userArguments = ({ name, role }: Pick<Account, 'name' | 'role'>): Arguments => [
  '--username',
  name,
  '--role',
  role,
]

const attempt = async ({ clients }: World, as: Account, ...args: Arguments): Promise<string | undefined> => {
  const { status } = await clients.cloudhsmCli(loginOf(as), ...args)
  return status === 0 ? `${as.name}: ${args.join(' ').replace(/ --password \S+/, '')}` : undefined
}

const asAdmin = (world: World, ...args: Arguments): Promise<string | undefined> =>
  attempt(world, adminOf(world.accounts), ...args)

/** Creates a user or changes a password, as the admin unless `as` is given. */
export const setAccount = async (
  world: World,
  command: 'create' | 'change-password',
  account: Account,
  as = adminOf(world.accounts),
): Promise<string | undefined> => {
  const done = await attempt(world, as, 'user', command, ...userArguments(account), '--password', account.password)
  if (done !== undefined && account.name !== 'kmsuser') world.accounts.set(account.name, account)
  return done
}

const withAccount =
  (holds: (account: Account) => boolean, act: (world: World, account: Account) => ReturnType<Action>): Action =>
  async (world) => {
    const account = pick(world, accountsWhere(world, holds))
    return account && act(world, account)
  }

const createUser = (world: World, name: string): ReturnType<Action> => {
  const role = world.draw(4) === 0 ? 'admin' : 'crypto-user'
  return setAccount(world, 'create', { name, role, password: pickText(world, PASSWORDS) })
}

const deleteUser = async (world: World, account: Account): ReturnType<Action> => {
  const done = await asAdmin(world, 'user', 'delete', ...userArguments(account))
  if (done !== undefined) world.accounts.delete(account.name)
  return done
}

const failLogins = async (world: World, account: Account, count: number): Promise<string> => {
  for (let failures = 0; failures < count; failures++)
    await attempt(world, { ...account, password: 'mistyped1' }, 'key', 'list')
  return `${account.name}: ${count} wrong passwords`
}

/** An admin owns no keys, and a locked user cannot list them. */
const ownKeys = async ({ clients }: World, account: Account): Promise<ReadonlyArray<ListedKey>> => {
  const listed = await clients.cloudhsmCli(loginOf(account), ...LIST_KEYS)
  return listed.status === 0 && isCryptoUser(account)
    ? keysIn(listed).filter((key) => key['key-info']['key-owners'][0]?.username === account.name)
    : []
}

const filterOf = (key: ListedKey): Arguments => ['--filter', `key-reference=${key['key-reference']}`]

/** Runs a subcommand of `key` on a random key as its owner. `command` returns `undefined` for a key that does not fit. */
const onKey =
  (command: (world: World, key: ListedKey) => Arguments | undefined, runsAsAdmin = false): Action =>
  async (world) => {
    const owners = accountsWhere(world, isCryptoUser)
    const first = world.draw(owners.length || 1)
    for (const owner of [...owners.slice(first), ...owners.slice(0, first)]) {
      const commands = (await ownKeys(world, owner)).flatMap((key) => {
        const args = command(world, key)
        return args === undefined ? [] : [['key', ...args, ...filterOf(key)]]
      })
      const args = pick(world, commands)
      if (args !== undefined) return runsAsAdmin ? asAdmin(world, ...args) : attempt(world, owner, ...args)
    }
    return undefined
  }

const setAttribute = (name: string, value: unknown): Arguments => [
  'set-attribute',
  '--name',
  name,
  '--value',
  String(value),
]
const toggle = (name: string, runsAsAdmin = false): Action =>
  onKey((_, { attributes }) => setAttribute(name, attributes[name] !== true), runsAsAdmin)
const sharing = (command: string, name: string | undefined): Arguments | undefined =>
  name === undefined ? undefined : [command, ...userArguments({ name, role: 'crypto-user' })]

const settledStore = (world: World): Promise<KeyStore | undefined> =>
  until(
    async () =>
      (await callKms<Readonly<{ CustomKeyStores: ReadonlyArray<KeyStore> }>>(world, 'DescribeCustomKeyStores'))
        .CustomKeyStores[0],
    (store) => store?.ConnectionState.endsWith('ING') !== true,
  )

const remember = async (world: World, KeyId: string): Promise<string> => {
  const decrypt = await encrypt(world.clients, KeyId)
  type Described = Readonly<{ KeyMetadata: Readonly<{ Arn: string }> }>
  const { Arn } = (await callKms<Described>(world, 'DescribeKey', { KeyId })).KeyMetadata
  world.kmsKeys.set(Arn, decrypt)
  return `KMS: new key ${Arn}`
}

/** The first use of `alias/hsmlab` creates the key store and its user, with the ready-made admin's password. */
const createKmsKey = async (world: World, isInStore: boolean): ReturnType<Action> => {
  const store = await settledStore(world)
  if (isInStore && store === undefined)
    return adminOf(world.accounts).password === READY_MADE_PASSWORD ? remember(world, 'alias/hsmlab') : undefined
  const input = isInStore ? { Origin: 'AWS_CLOUDHSM', CustomKeyStoreId: store?.CustomKeyStoreId } : {}
  type Created = Readonly<{ KeyMetadata: Readonly<{ KeyId: string }> }>
  return remember(world, (await callKms<Created>(world, 'CreateKey', input)).KeyMetadata.KeyId)
}

const onKmsKey =
  (operation: string, input: object = {}): Action =>
  async (world) => {
    const KeyId = pick(world, [...world.kmsKeys.keys()])
    if (KeyId === undefined) return undefined
    // KMS refuses a key in the wrong state.
    return callKms(world, operation, { KeyId, ...input }).then(
      () => `KMS: ${operation} ${KeyId}`,
      () => undefined,
    )
  }

export const kmsStateOf = (world: World, KeyId: string): Promise<string> =>
  callKms<Readonly<{ KeyMetadata: Readonly<{ KeyState: string }> }>>(world, 'DescribeKey', { KeyId }).then(
    ({ KeyMetadata }) => KeyMetadata.KeyState,
    (error: unknown) => (String(error).includes('NotFoundException') ? 'Deleted' : Promise.reject(error)),
  )

const deleteKmsKey: Action = async (world) => {
  const scheduled = await onKmsKey('ScheduleKeyDeletion', { PendingWindowInDays: PENDING_DAYS })(world)
  if (scheduled === undefined) return undefined
  succeeded(await world.instance.hsmlab('clock', 'forward', `${PENDING_DAYS + 1}d`, '--yes'))
  for (const KeyId of world.kmsKeys.keys())
    await until(
      () => kmsStateOf(world, KeyId),
      (state) => state !== 'PendingDeletion',
    )
  return `${scheduled}, and the waiting period ends`
}

/** Disconnects the key store, lets `act` log in as its user, and connects it again. */
const asKmsUser =
  (act: (world: World, account: Account) => ReturnType<Action>): Action =>
  async (world) => {
    const { CustomKeyStoreId } = (await settledStore(world)) ?? {}
    if (CustomKeyStoreId === undefined) return undefined
    await callKms(world, 'DisconnectCustomKeyStore', { CustomKeyStoreId })
    await settledStore(world)
    const account = { name: 'kmsuser', role: 'crypto-user', password: pickText(world, PASSWORDS) } as const
    assert.ok(await setAccount(world, 'change-password', account))
    const done = await act(world, account)
    await callKms(world, 'UpdateCustomKeyStore', { CustomKeyStoreId, KeyStorePassword: account.password })
    await callKms(world, 'ConnectCustomKeyStore', { CustomKeyStoreId })
    assert.equal((await settledStore(world))?.ConnectionState, 'CONNECTED')
    return done
  }

export const trustAnchorsOf = async ({ clients, accounts }: World): Promise<ReadonlyArray<string>> => {
  type Anchors = Readonly<{ trust_anchors: ReadonlyArray<Readonly<{ 'certificate-reference': string }>> }>
  const listed = await clients.cloudhsmCli(loginOf(adminOf(accounts)), 'cluster', 'mtls', 'list-trust-anchors')
  return dataOf<Anchors>(succeeded(listed)).trust_anchors.map((each) => each['certificate-reference'])
}

const anyAccount = (): boolean => true

const ACTIONS = {
  createUser: (world) =>
    createUser(
      world,
      pickText(
        world,
        NAMES.filter((name) => !world.accounts.has(name)),
      ),
    ),
  deleteUser: withAccount(isExpendable, deleteUser),
  deleteUserWithKeys: withAccount(isExpendable, async (world, account) => {
    const keys = await ownKeys(world, account)
    for (const key of keys) await attempt(world, account, 'key', 'delete', ...filterOf(key))
    return `${account.name}: deletes its keys; ${(await deleteUser(world, account)) ?? 'the user stays'}`
  }),
  recreateUser: withAccount(isExpendable, async (world, account) =>
    (await deleteUser(world, account)) === undefined ? undefined : `again: ${await createUser(world, account.name)}`,
  ),
  resetPassword: withAccount(anyAccount, (world, account) =>
    setAccount(world, 'change-password', { ...account, password: pickText(world, PASSWORDS) }),
  ),
  changeOwnPassword: withAccount(anyAccount, (world, account) =>
    setAccount(world, 'change-password', { ...account, password: pickText(world, PASSWORDS) }, account),
  ),
  lockOut: withAccount(isExpendable, (world, account) => failLogins(world, account, FAILURES_TO_LOCK)),
  // The successful login resets the counter, so that the oracle's wrong password locks nobody.
  mistype: withAccount(isExpendable, (world, account) =>
    attempt(world, account, 'key', 'list').then(() => failLogins(world, account, 2)),
  ),
  generateAes: withAccount(isCryptoUser, (world, account) =>
    attempt(
      world,
      account,
      'key',
      'generate-symmetric',
      'aes',
      '--key-length-bytes',
      '32',
      '--label',
      pickText(world, LABELS),
    ),
  ),
  generatePair: withAccount(isCryptoUser, (world, account) =>
    attempt(world, account, ...pairArguments(pickText(world, LABELS))),
  ),
  importPublicKey: withAccount(isCryptoUser, async (world, account) => {
    const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const path = world.instance.file('imported.pem')
    await writeFile(path, publicKey.export({ type: 'spki', format: 'pem' }))
    return attempt(
      world,
      account,
      'key',
      'import',
      'pem',
      '--path',
      path,
      '--label',
      'imported',
      '--key-type-class',
      'ec-public',
    )
  }),
  deleteKey: onKey(() => ['delete']),
  share: onKey((world, key) => {
    const others = accountsWhere(
      world,
      (each) => isCryptoUser(each) && each.name !== key['key-info']['key-owners'][0]?.username,
    )
    return sharing('share', pick(world, others)?.name)
  }),
  unshare: onKey((world, key) => sharing('unshare', pick(world, key['key-info']['shared-users'])?.username)),
  relabel: onKey((world) => setAttribute('label', pickText(world, LABELS))),
  setId: onKey((world) => setAttribute('id', `0x0${world.draw(10)}`)),
  forbidExtraction: onKey((_, { attributes }) =>
    attributes['class'] === 'public-key' ? undefined : setAttribute('extractable', false),
  ),
  toggleSign: toggle('sign'),
  toggleDerive: toggle('derive'),
  toggleDestroyable: toggle('destroyable'),
  toggleModifiable: toggle('modifiable'),
  toggleWrapWithTrusted: toggle('wrap-with-trusted'),
  toggleTrusted: toggle('trusted', true),
  toggleTrustAnchor: async (world) => {
    const [reference] = await trustAnchorsOf(world)
    const register = ['register-trust-anchor', '--path', join(world.instance.data, 'customerCA.crt')]
    const args = reference === undefined ? register : ['deregister-trust-anchor', '--certificate-reference', reference]
    return asAdmin(world, 'cluster', 'mtls', ...args)
  },
  createStoreKey: (world) => createKmsKey(world, true),
  createStandardKey: (world) => createKmsKey(world, false),
  disableKmsKey: onKmsKey('DisableKey'),
  scheduleKmsDeletion: onKmsKey('ScheduleKeyDeletion', { PendingWindowInDays: PENDING_DAYS }),
  deleteKmsKey,
  reconnectStore: asKmsUser(async () => 'KMS: the key store is connected again'),
  deleteBackingKey: asKmsUser(async (world, account) => {
    const key = pick(world, await ownKeys(world, account))
    return key && attempt(world, account, 'key', 'delete', ...filterOf(key))
  }),
} satisfies Readonly<Record<string, Action>>

type ActionName = keyof typeof ACTIONS

export const ACTION_COUNT = Object.keys(ACTIONS).length

/** Most actions need users, keys and shares, so a history begins with some. One in four begins without a key store. */
export const drawOpening = ({ draw }: World): ReadonlyArray<ActionName> => [
  ...(['createUser', 'createUser', 'generatePair', 'generateAes', 'share', 'share'] as const),
  ...(draw(4) === 0 ? [] : (['createStoreKey'] as const)),
]

export const worldOf = (instance: Instance, clients: Clients, accounts: World['accounts'], seed: string): World => {
  const nextWord = seededWords(seed)
  return { instance, clients, accounts, kmsKeys: new Map(), draw: (end) => nextWord() % end }
}

/** Draws actions without replacement, so that a short history has many kinds. The table is refilled when it is empty. */
export const drawActions = ({ draw }: World, count: number): ReadonlyArray<ActionName> => {
  const left: ActionName[] = []
  return Array.from({ length: count }).flatMap(() => {
    if (left.length === 0) left.push(...(Object.keys(ACTIONS) as ActionName[]))
    return left.splice(draw(left.length), 1)
  })
}

/** Runs the actions, and returns a line for each. */
export const perform = async (world: World, names: ReadonlyArray<ActionName>): Promise<ReadonlyArray<string>> => {
  const lines: string[] = []
  for (const name of names) lines.push(`${name}: ${(await ACTIONS[name](world)) ?? 'refused'}`)
  return lines
}
