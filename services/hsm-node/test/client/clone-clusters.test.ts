import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { STRICT } from '@hsmlab/ports'
import { BLOCK, DATA_KEY, digests, ECB, makeAes, right } from './key-steps.ts'
import { type RealCluster, realCluster } from '../real-cluster.ts'

const DONE = E.right(undefined)
const named = (text: string) => ({ attributes: { CKA_LABEL: toBase64(utf8Bytes(text)) } })

/** Clusters with the same seed generate the same masking key, so they behave like a cluster and its clone. */
const clones = async (): Promise<readonly [source: RealCluster, destination: RealCluster]> => [
  await realCluster(),
  await realCluster(),
]

test('a replicated key works under the same reference on all HSMs of the clone', async (t) => {
  const [source, destination] = await clones()
  const [here, there] = [await source.loggedIn(), await destination.loggedIn()]
  const { handle } = await makeAes(source, here, DATA_KEY)
  const record = right(await source.settled(here.maskedKey(handle)))
  t.deepEqual(await destination.settled(there.adoptKey(record)), DONE)
  t.is(digests(destination), 1)
  const [one, other] = [
    await source.settled(here.encrypt(handle, ECB, BLOCK)),
    await destination.settled(there.encrypt(handle, ECB, BLOCK)),
  ]
  t.true(E.isRight(one))
  t.deepEqual(one, other)
  await source.close()
  await destination.close()
})

test('a key that was deleted in the clone can be replicated again, as can later changes', async (t) => {
  const [source, destination] = await clones()
  const [here, there] = [await source.loggedIn(), await destination.loggedIn()]
  const { handle } = await makeAes(source, here, DATA_KEY)
  const record = right(await source.settled(here.maskedKey(handle)))
  for (const deletions of [1, 2]) {
    t.deepEqual(await destination.settled(there.adoptKey(record)), DONE)
    const found = right(await destination.settled(there.getKey(handle)))
    t.is(found.generation, deletions)
    t.deepEqual(await destination.settled(there.destroyKey(handle)), DONE)
  }
  t.deepEqual(await destination.settled(there.adoptKey(record)), DONE)
  t.deepEqual(await source.settled(here.changeKey(handle, named('renamed'))), DONE)
  const renamed = right(await source.settled(here.maskedKey(handle)))
  t.deepEqual(await destination.settled(there.adoptKey(renamed)), DONE)
  const key = right(await destination.settled(there.getKey(handle)))
  t.like(key, { generation: 3, attributes: named('renamed').attributes })
  t.true(E.isRight(await destination.settled(there.encrypt(handle, ECB, BLOCK))))
  t.is(digests(destination), 1)
  await source.close()
  await destination.close()
})

test('in strict mode, every other version blocks a replication, and otherwise only a conflicting one', async (t) => {
  const [source, destination] = await clones()
  const [here, there] = [await source.loggedIn(), await destination.loggedIn()]
  const strictly = destination.client.openApplication('strict', { keyAvailabilityCheck: true, strictness: STRICT })
  right(await destination.settled(strictly.login('crypto-user', 'user1', utf8Bytes('password1'))))
  const replicated = async (handle: KeyHandle, by = there): Promise<string> => {
    const answer = await destination.settled(by.adoptKey(right(await source.settled(here.maskedKey(handle)))))
    return E.isLeft(answer) ? answer.left.message : 'done'
  }
  const failed = 'Key replicate failed on 3 of 3 connections'
  const other = await makeAes(destination, there, { ...DATA_KEY, CKA_VALUE_LEN: 16 })
  t.is((await makeAes(source, here, DATA_KEY)).handle, other.handle)
  t.is(await replicated(other.handle), failed)

  const { handle } = await makeAes(source, here, DATA_KEY)
  t.deepEqual([await replicated(handle), await replicated(handle, strictly)], ['done', 'done'])
  right(await source.settled(here.changeKey(handle, named('renamed'))))
  t.deepEqual([await replicated(handle, strictly), await replicated(handle)], [failed, 'done'])
  right(await destination.settled(there.changeKey(handle, { attributes: { CKA_DECRYPT: false } })))
  t.is(await replicated(handle), failed)
  t.like(right(await destination.settled(there.getKey(handle))), { attributes: { CKA_DECRYPT: false } })
  right(await destination.settled(there.destroyKey(handle)))
  t.is(await replicated(handle, strictly), 'done')
  await source.close()
  await destination.close()
})

test('a key is replicated only unaltered, from a clone, by its owner or an admin, to a cluster with its users', async (t) => {
  const [source, destination] = await clones()
  const { settled } = destination
  const here = await source.loggedIn()
  const { handle } = await makeAes(source, here, DATA_KEY)
  const record = right(await source.settled(here.maskedKey(handle)))
  const refusal = async (answer: Promise<E.Either<Readonly<{ message: string }>, void>>): Promise<string> => {
    const given = await settled(answer)
    return E.isLeft(given) ? given.left.message : 'done'
  }
  right(await settled(destination.admin.createUser('user2' as Username, 'crypto-user', utf8Bytes('password2'))))
  const other = destination.client.openApplication('other', { keyAvailabilityCheck: true })
  right(await settled(other.login('crypto-user', 'user2', utf8Bytes('password2'))))
  t.is(await refusal(other.adoptKey(record)), 'Only its owner or an admin may replicate a key.')

  const noClones = 'The source and destination clusters are not clones of each other.'
  const altered = { ...record, owner: 'user2' as Username }
  t.is(await refusal(destination.admin.adoptKey(altered)), noClones)
  const stranger = await realCluster(2)
  const foreign = stranger.admin.adoptKey(record)
  const answer = await stranger.settled(foreign)
  t.is(E.isLeft(answer) ? answer.left.message : 'done', noClones)

  right(await settled(destination.admin.deleteUser('user1' as Username, 'crypto-user')))
  const unknown = 'The crypto user user1 does not exist on the destination cluster.'
  t.is(await refusal(destination.admin.adoptKey(record)), unknown)
  for (const cluster of [source, destination, stranger]) await cluster.close()
})

test('a replication reports how many HSMs were offline', async (t) => {
  const [source, destination] = await clones()
  const [here, there] = [await source.loggedIn(), await destination.loggedIn()]
  const { handle } = await makeAes(source, here, DATA_KEY)
  const record = right(await source.settled(here.maskedKey(handle)))
  destination.cut.add(2)
  await destination.clock.advance(3000)
  const answer = await destination.settled(there.adoptKey(record))
  t.is(E.isLeft(answer) ? answer.left.message : 'done', 'Key replicate failed on 1 of 3 connections')
  await source.close()
  await destination.close()
})

test('replicating a user copies the current password to the clone each time', async (t) => {
  const [source, destination] = await clones()
  const alice = 'alice' as Username
  right(await source.settled(source.admin.createUser(alice, 'crypto-user', utf8Bytes('password2'))))
  for (const password of ['password2', 'password3']) {
    right(await source.settled(source.admin.changePassword(alice, 'crypto-user', utf8Bytes(password))))
    const account = right(await source.settled(source.admin.maskedUser(alice, 'crypto-user')))
    t.deepEqual(await destination.settled(destination.admin.adoptUser(account)), DONE)
    const application = destination.client.openApplication('alice', { keyAvailabilityCheck: true })
    const login = await destination.settled(application.login('crypto-user', alice, utf8Bytes(password)))
    t.true(E.isRight(login))
  }
  const user1 = await source.loggedIn()
  t.true(E.isLeft(await source.settled(user1.maskedUser(alice, 'crypto-user'))))
  t.true(E.isLeft(await source.settled(source.admin.maskedUser(alice, 'admin'))))
  await source.close()
  await destination.close()
})

test('in strict mode, a replication does not unlock a user; it never changes the role of a user', async (t) => {
  const [source, destination] = await clones()
  const { settled, client, admin } = destination
  const [alice, bob] = ['alice' as Username, 'bob' as Username]
  const password = () => utf8Bytes('password2')
  for (const name of [alice, bob]) right(await source.settled(source.admin.createUser(name, 'crypto-user', password())))
  right(await settled(admin.createUser(alice, 'crypto-user', password())))
  right(await settled(admin.createUser(bob, 'admin', password())))
  const strict = client.openApplication('strict', { keyAvailabilityCheck: true, strictness: STRICT })
  right(await settled(strict.login('admin', 'admin', utf8Bytes('password1'))))
  const users = right(await source.settled(source.admin.listUsers()))
  const replicate = async (application: typeof admin, name: Username): Promise<string> => {
    const account = right(await source.settled(source.admin.maskedUser(name, 'crypto-user')))
    const attributes = users.find(({ username }) => username === name)
    const answer = await settled(application.adoptUser(account, attributes))
    return E.isLeft(answer) ? answer.left.message : 'done'
  }
  const failed = 'User replicate failed on 3 of 3 connections'
  t.is(await replicate(admin, bob), failed)
  t.is(await replicate(strict, alice), 'done')

  const guesser = client.openApplication('guesser', { keyAvailabilityCheck: true })
  for (let guess = 0; guess < 6; guess += 1) {
    t.true(E.isLeft(await settled(guesser.login('crypto-user', alice, utf8Bytes('a wrong one')))))
  }
  t.is(await replicate(strict, alice), failed)
  t.like(await settled(guesser.login('crypto-user', alice, password())), { left: { _tag: 'CKR_PIN_LOCKED' } })
  t.is(await replicate(admin, alice), 'done')
  await source.close()
  await destination.close()
})
