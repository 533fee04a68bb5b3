import assert from 'node:assert/strict'
import { dataOf } from '../support/instance.ts'
import { keysOf, type ListedKey, publicKeyOf, signs, succeeded } from './clients.ts'
import {
  type Account,
  adminOf,
  callKms,
  kmsStateOf,
  loginOf,
  setAccount,
  trustAnchorsOf,
  type World,
} from './histories.ts'

type ListedUser = Readonly<{ username: string; role: string; locked: string }>

/** The state of a cluster, as clients find it. `shares` has `USER REFERENCE` for each key that a user gets from another. */
export type Observation = Readonly<{
  users: ReadonlyMap<string, ListedUser>
  keys: ReadonlyMap<string, ListedKey>
  shares: ReadonlySet<string>
  trustAnchors: ReadonlyArray<string>
  workingKmsKeys: ReadonlySet<string>
}>

const logsIn = async ({ clients }: World, account: Account): Promise<boolean> =>
  (await clients.cloudhsmCli(loginOf(account), 'key', 'list')).status === 0

/** Asserts that each user has the expected password, and not the one of `others`. A locked user has neither, and is then unlocked. */
const checkLogins = async (world: World, users: Observation['users'], others: World['accounts']): Promise<void> => {
  for (const account of world.accounts.values()) {
    const { name, password } = account
    const isLocked = users.get(name)?.locked === 'true'
    assert.equal(await logsIn(world, account), !isLocked, `the login of ${name}`)
    const other = others.get(name)?.password ?? password
    if (other !== password)
      assert.ok(!(await logsIn(world, { ...account, password: other })), `${name} has two passwords`)
    if (isLocked)
      assert.ok(await setAccount({ ...world, accounts: new Map(world.accounts) }, 'change-password', account))
  }
  for (const account of others.values())
    if (!world.accounts.has(account.name)) assert.ok(!(await logsIn(world, account)), `${account.name} can log in`)
}

/** Lists the keys of each crypto user, and asserts that exactly the listed private keys sign. */
const observeKeys = async (world: World): Promise<Pick<Observation, 'keys' | 'shares'>> => {
  const listings = new Map<Account, ReadonlyArray<ListedKey>>()
  for (const account of world.accounts.values())
    if (account.role === 'crypto-user') listings.set(account, await keysOf(world.clients, loginOf(account)))
  const [keys, shares] = [new Map<string, ListedKey>(), new Set<string>()]
  for (const [{ name }, listing] of listings) {
    for (const key of listing) {
      const { 'key-owners': owners, 'shared-users': sharedUsers } = key['key-info']
      // All users see a public key.
      const isShared = key.attributes['class'] !== 'public-key' || sharedUsers.some(({ username }) => username === name)
      if (owners[0]?.username === name) keys.set(key['key-reference'], key)
      else if (isShared) shares.add(`${name} ${key['key-reference']}`)
    }
  }
  for (const [reference, key] of [...keys].filter(([, { attributes }]) => attributes['class'] === 'private-key')) {
    for (const [account, listing] of listings) {
      const isUsable = key.attributes['sign'] === true && listing.some((each) => each['key-reference'] === reference)
      const doesSign = await signs(world.clients, `key-reference=${reference}`, publicKeyOf(key), loginOf(account))
      assert.equal(doesSign, isUsable, `the signature of ${account.name} with ${reference}`)
    }
  }
  return { keys, shares }
}

/** A disabled key counts if it works once it is enabled. */
const workingKmsKeys = async (world: World): Promise<ReadonlySet<string>> => {
  const working = new Set<string>()
  for (const [KeyId, decrypt] of world.kmsKeys) {
    const KeyState = await kmsStateOf(world, KeyId)
    if (KeyState === 'Deleted') continue
    if (KeyState === 'PendingDeletion') await callKms(world, 'CancelKeyDeletion', { KeyId })
    if (KeyState !== 'Enabled') await callKms(world, 'EnableKey', { KeyId })
    await decrypt().then(
      () => working.add(KeyId),
      (error: unknown) => assert.match(String(error), /KMSInvalidStateException|KeyUnavailableException/),
    )
  }
  return working
}

/**
 * Observes a cluster that should have the accounts of `world`, and not the `others`. It unlocks users and enables KMS keys to see behind
 * them, so the prediction must come first.
 */
export const observe = async (world: World, others: World['accounts']): Promise<Observation> => {
  const listed = succeeded(await world.clients.cloudhsmCli(loginOf(adminOf(world.accounts)), 'user', 'list'))
  const { users: list } = dataOf<Readonly<{ users: ReadonlyArray<ListedUser> }>>(listed)
  const users = new Map(list.map((user) => [user.username, user]))
  await checkLogins(world, users, others)
  return {
    users,
    ...(await observeKeys(world)),
    trustAnchors: await trustAnchorsOf(world),
    workingKmsKeys: await workingKmsKeys(world),
  }
}
