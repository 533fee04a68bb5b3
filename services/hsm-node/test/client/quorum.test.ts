import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Base64, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import { ecParams } from '@hsmlab/crypto'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { Role } from '@hsmlab/protocol'
import { loggedEvents, rawChannel } from '../raw-channel.ts'
import { right, wrappingKey } from './key-steps.ts'
import { type RealCluster, realCluster } from '../real-cluster.ts'
import { type Signer, signatures, signerNamed, sha256 } from './signing-people.ts'

const PASSWORD = 'password1'
const eve = signerNamed('eve')
const adam = signerNamed('adam')
const alice = signerNamed('alice')
const user1 = signerNamed('user1')
const messageOf = (result: E.Either<Readonly<{ message: string }>, unknown>): string =>
  E.isLeft(result) ? result.left.message : 'done'
const REQUIRED = 'Quorum approval is required for this operation'

const as = async ({ client, settled }: RealCluster, username: string, role: Role): Promise<Application> => {
  const application = client.openApplication(username, { keyAvailabilityCheck: true })
  right(await settled(application.login(role, username, utf8Bytes(PASSWORD))))
  return application
}

const registration = toBase64(utf8Bytes('anything'))

const enrol = async (cluster: RealCluster, signer: Signer, role: Role): Promise<Application> => {
  const application = await as(cluster, signer.username, role)
  const signature = signer.sign(sha256(registration))
  right(await cluster.settled(application.quorum.register(signer.publicKey, registration, signature)))
  return application
}

/** A cluster where two of three admins must approve changes to users. */
const guardedCluster = async () => {
  const cluster = await realCluster()
  const { admin, settled } = cluster
  for (const { username } of [eve, adam]) {
    right(await settled(admin.createUser(username, 'admin', utf8Bytes(PASSWORD))))
    await enrol(cluster, username === eve.username ? eve : adam, 'admin')
  }
  right(await settled(admin.quorum.setValue('user', 2)))
  const create = (username: string) =>
    settled(admin.createUser(username as Username, 'crypto-user', utf8Bytes(PASSWORD)))
  const issued = async (): Promise<Base64> => right(await settled(admin.quorum.issue('user', 0)))
  return { ...cluster, create, issued }
}

test('an approval is valid for one operation on each HSM, and only for the login that requested it', async (t) => {
  const cluster = await guardedCluster()
  const { admin, settled, create, issued } = cluster
  t.is(messageOf(await create('carol')), REQUIRED)
  const first = await issued()
  const other = await as(cluster, 'admin', 'admin')
  t.is(messageOf(await settled(other.quorum.approve(first, signatures(first, eve, adam)))), REQUIRED)
  right(await settled(admin.quorum.approve(first, signatures(first, eve, adam))))
  const both = await Promise.all([create('carol'), create('dave')])
  t.deepEqual(both.map(messageOf).toSorted(), [REQUIRED, 'done'])
  t.is(messageOf(await settled(admin.quorum.approve(first, signatures(first, eve, adam)))), REQUIRED)

  const second = await issued()
  right(await settled(admin.quorum.approve(second, signatures(second, eve, adam))))
  right(await settled(admin.logout()))
  right(await settled(admin.login('admin', 'admin', utf8Bytes(PASSWORD))))
  t.is(messageOf(await create('frank')), REQUIRED)
  const approved = (await loggedEvents(cluster, 1)).filter((event) => event.type === 'QuorumTokenApproved')
  t.deepEqual(
    approved.map(({ approvers }) => approvers?.join()),
    ['adam,eve', 'adam,eve'],
  )
  await cluster.close()
})

test('signatures from unknown users, duplicate signers or another token approve nothing', async (t) => {
  const cluster = await guardedCluster()
  const { admin, settled, issued, create } = cluster
  const token = await issued()
  const attempt = async (given: ReturnType<typeof signatures>) =>
    messageOf(await settled(admin.quorum.approve(token, given)))
  const invalid = 'Invalid username-signature pair for quorum authorization'
  const tooFew = 'Too few quorum approvals: currently 1 approvals, but 2 approvals required'
  t.is(await attempt([]), 'No token signatures provided')
  t.is(await attempt(signatures(token, eve, { ...adam, username: 'admin' as Username })), invalid)
  t.is(await attempt(signatures(token, eve, { ...eve, username: adam.username })), invalid)
  t.is(await attempt(signatures(registration, eve, adam)), invalid)
  t.is(await attempt(signatures(token, eve, eve)), tooFew)
  t.is(messageOf(await create('carol')), REQUIRED)
  await cluster.close()
})

test('an expired token approves nothing, and a new token can be generated', async (t) => {
  const cluster = await guardedCluster()
  const { admin, settled, issued, create, clock } = cluster
  right(await settled(admin.quorum.setTimeouts({ generated: 5, approved: 3 })))
  const old = await issued()
  t.regex(messageOf(await settled(admin.quorum.issue('user', 0))), /has an active token/)
  await clock.advance(5000)
  t.is(messageOf(await settled(admin.quorum.approve(old, signatures(old, eve, adam)))), REQUIRED)
  const fresh = await issued()
  right(await settled(admin.quorum.approve(fresh, signatures(fresh, eve, adam))))
  const [listed] = right(await settled(admin.quorum.tokens()))
  t.like(listed, { username: 'admin', service: 'user', required: 2, approvals: 2, coverage: 'full' })
  const [held] = cluster.hsms[0]?.quorumTokens() ?? []
  t.deepEqual(held?.approvers.map(String), ['eve', 'adam'])
  await clock.advance(3000)
  t.is(messageOf(await create('carol')), REQUIRED)
  t.deepEqual(right(await settled(admin.quorum.tokens())), [])
  await cluster.close()
})

test('HSMs with different quorum values stay inconsistent, and report it', async (t) => {
  const cluster = await guardedCluster()
  const { admin, settled, cut, clock } = cluster
  cut.add(2)
  await clock.advance(2000)
  right(await settled(admin.quorum.setValue('quorum', 2)))
  cut.clear()
  await clock.advance(6000)
  t.deepEqual(right(await settled(admin.quorum.values())), { user: 2, quorum: 'inconsistent', cluster: 1 })
  right(await settled(admin.quorum.setValue('quorum', 2)))
  t.like(right(await settled(admin.quorum.values())), { quorum: 2 }, 'repeating it needs no approval')
  await cluster.close()
})

const CURVE = toBase64(ecParams('secp256r1'))
const ECDSA = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }
const MESSAGE = utf8Bytes('to be signed')

const withSharedKey = async () => {
  const cluster = await realCluster()
  const { admin, settled } = cluster
  right(await settled(admin.createUser(alice.username, 'crypto-user', utf8Bytes(PASSWORD))))
  await enrol(cluster, alice, 'crypto-user')
  const owner = await enrol(cluster, user1, 'crypto-user')
  const pair = (sharedWith: ReadonlyArray<Username>, quorum = { manage: 2, use: 2 }) =>
    settled(
      owner.generateKeyPair(
        { CKA_TOKEN: true, CKA_EC_PARAMS: CURVE, CKA_VERIFY: true },
        { CKA_TOKEN: true, CKA_SIGN: true },
        { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0, sharedWith, quorum },
      ),
    )
  const sign = (handle: KeyHandle) => settled(owner.sign(handle, ECDSA, MESSAGE))
  const approved = async (service: 'key-usage' | 'key-management', handle: KeyHandle): Promise<Base64> => {
    const token = right(await settled(owner.quorum.issue(service, handle)))
    right(await settled(owner.quorum.approve(token, signatures(token, user1, alice))))
    return token
  }
  return { ...cluster, owner, pair, sign, approved }
}

test('a key with quorum values signs once for each approval, in the whole cluster', async (t) => {
  const cluster = await withSharedKey()
  const { owner, pair, sign, approved, settled } = cluster
  t.is(messageOf(await pair([])), 'Invalid quorum value provided.')
  const { publicKey, privateKey } = right(await pair([alice.username]))
  t.is(publicKey.quorum, undefined)
  t.deepEqual(privateKey.quorum, { manage: 2, use: 2 })
  const { handle } = privateKey
  t.is(messageOf(await sign(handle)), 'Quorum Failed')

  right(await settled(owner.quorum.issue('key-usage', handle)))
  right(await settled(owner.quorum.issue('key-usage', handle)))
  const listed = right(await settled(owner.quorum.tokens()))
  t.deepEqual(listed, [{ username: 'user1', service: 'key-usage', key: handle, count: 2 }])

  const token = await approved('key-usage', handle)
  const results = await Promise.all([sign(handle), sign(handle), sign(handle)])
  t.deepEqual(results.map(messageOf).toSorted(), ['Quorum Failed', 'Quorum Failed', 'done'])
  t.is(messageOf(await settled(owner.quorum.approve(token, signatures(token, user1, alice)))), REQUIRED)
  t.is(messageOf(await sign(handle)), 'Quorum Failed')
  await cluster.close()
})

test('a key with quorum values can be changed and exported after its users approve', async (t) => {
  const cluster = await withSharedKey()
  const { owner, pair, approved, settled } = cluster
  const { handle } = right(await pair([alice.username])).privateKey
  const share = { share: { username: alice.username, shared: false } }
  t.is(messageOf(await settled(owner.changeKey(handle, share))), 'Quorum Failed')
  await approved('key-usage', handle)
  t.is(messageOf(await settled(owner.changeKey(handle, share))), 'Quorum Failed')

  const wrapping = await wrappingKey(cluster, owner)
  const KWP = { type: CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD, parameter: NO_PARAMETER }
  const wrap = () => settled(owner.wrapKey(wrapping.handle, KWP, handle))
  t.is(messageOf(await wrap()), 'Quorum Failed')
  await approved('key-management', handle)
  const wrapped = right(await wrap())
  t.is(messageOf(await wrap()), 'Quorum Failed')
  const template = { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_EC', CKA_TOKEN: true } as const
  t.is(messageOf(await settled(owner.unwrapKey(wrapping.handle, KWP, wrapped, template, { tag: 0 }))), 'done')

  await approved('key-management', handle)
  t.is(messageOf(await settled(owner.changeKey(handle, share))), 'done')
  t.deepEqual(right(await settled(owner.getKey(handle))).sharedWith, [])
  await cluster.close()
})

test('an MFA login needs a fresh signature for each HSM', async (t) => {
  const cluster = await realCluster()
  const { client, settled, cut, clock } = cluster
  const application = await as(cluster, 'user1', 'crypto-user')
  const signed = async (by: Signer, on: Application) =>
    right(await settled(on.quorum.challenges())).map((unsigned) => ({
      unsigned,
      signed: by.sign(Buffer.from(unsigned, 'base64')),
    }))
  const enrolment = async (by: Signer) => {
    const change = { publicKey: user1.publicKey, signed: await signed(by, application) }
    return settled(application.changePassword(user1.username, 'crypto-user', utf8Bytes(PASSWORD), change))
  }
  t.is(messageOf(await enrolment(alice)), 'InvalidQuorumSignature')
  t.is(messageOf(await enrolment(user1)), 'done')
  await settled(application.close())

  const program = client.openApplication('program', { keyAvailabilityCheck: true })
  const login = (given?: Awaited<ReturnType<typeof signed>>) =>
    settled(program.login('crypto-user', 'user1', utf8Bytes(PASSWORD), given))
  t.is(messageOf(await login()), 'RET_USER_LOGIN_FAILURE')
  t.is(messageOf(await login(await signed(alice, program))), 'RET_USER_LOGIN_FAILURE')
  const good = await signed(user1, program)
  t.is(good.length, 3)
  t.is(messageOf(await login(good)), 'done')
  right(await settled(program.logout()))
  t.is(messageOf(await login(good)), 'RET_USER_LOGIN_FAILURE', 'a challenge is good once')

  // A returning HSM gets no login without a signature, because that would lock the user there.
  t.is(messageOf(await login(await signed(user1, program))), 'done')
  cut.add(2)
  await clock.advance(70_000)
  cut.clear()
  await clock.advance(10_000)
  const refusals = (await loggedEvents(cluster, 2)).filter(({ type }) => type === 'LoginRefused')
  t.is(refusals.length, 3)
  await cluster.close()
})

test('a session withdraws only its own token, and only an admin deletes the tokens of a user or of all', async (t) => {
  const cluster = await guardedCluster()
  const raw = await rawChannel(cluster, 0)
  const ask: typeof raw.json = (name, session, request) => cluster.settled(raw.json(name, session, request))
  const [admin, other, user] = [
    await raw.loggedIn('admin', 'admin'),
    await raw.loggedIn('admin', 'eve'),
    await raw.loggedIn(),
  ]
  const issue = async (session: number) => (await ask('issueToken', session, { service: 'user', key: 0 })).reply!.record
  const holders = () => cluster.hsms[0]!.quorumTokens().map(({ username }) => username)
  const approvalData = await issue(admin)
  await issue(other)
  await ask('deleteTokens', other, { approvalData })
  t.is((await ask('deleteTokens', user, { scope: 'all' })).ckr, 'CKR_USER_NOT_LOGGED_IN')
  t.deepEqual(holders(), ['admin', 'eve'])
  await ask('deleteTokens', admin, { approvalData })
  t.deepEqual(holders(), ['eve'])
  await issue(admin)
  await ask('deleteTokens', admin, { scope: 'user' })
  t.deepEqual(holders(), ['eve'])
  await ask('deleteTokens', admin, { scope: 'all' })
  t.deepEqual(holders(), [])
  await cluster.close()
})

test('a quorum key is not registered with the signature of another key', async (t) => {
  const cluster = await realCluster()
  const registering = cluster.admin.quorum.register(eve.publicKey, registration, adam.sign(sha256(registration)))
  t.like(await cluster.settled(registering), { left: { _tag: 'CKR_SIGNATURE_INVALID' } })
  await cluster.close()
})
