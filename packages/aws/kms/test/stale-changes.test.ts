import test, { type ExecutionContext } from 'ava'
import { ACCOUNT, allow, policy, to, userArn, verdict } from '@hsmlab/aws-front/testing'
import { watchCalls } from '@hsmlab/faults'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { Plaintext, startLab } from './support/kms-lab.ts'

const READS = 2
const OF_ACCOUNT = allow('kms:*', to(ACCOUNT))
const OF_NOBODY = allow('kms:Encrypt', to(userArn('nobody')))

/** KMS under `hsmlab chaos aws ACTION --stale 30s --reads 2`, with a clock that never advances. */
const withStale = async (t: ExecutionContext, action: string) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const { watch, set } = watchCalls('aws', { clock, random: seededRandom(1) })
  set({ faults: [{ fault: 'aws', action, stale: '30s', reads: READS }], hsms: [] })
  const lab = await startLab(true, watch)
  t.teardown(lab.close)
  const { kms } = lab.as('nobody')
  const encrypt = (KeyId: string, GrantTokens?: string[]) => verdict(kms.encrypt({ KeyId, Plaintext, GrantTokens }))
  const grant = (KeyId: string) =>
    lab.owner.kms.createGrant({ KeyId, GranteePrincipal: userArn('nobody'), Operations: ['Encrypt'] })
  return { ...lab, kms: lab.owner.kms, encrypt, grant }
}

/** The results of all stale reads and of the first read after them. */
const resultsOf = async <Result>(read: () => Promise<Result>): Promise<ReadonlyArray<Result>> => {
  const results: Result[] = []
  for (let i = 0; i <= READS; i += 1) results.push(await read())
  return results
}

test('a stale grant allows nothing until its reads are used up', async (t) => {
  const { newKey, grant, encrypt } = await withStale(t, 'kms:CreateGrant')
  const KeyId = await newKey()
  await grant(KeyId)
  t.deepEqual(await resultsOf(() => encrypt(KeyId)), ['denied', 'denied', 'allowed'])
})

test('ListGrants omits a stale grant', async (t) => {
  const { kms, newKey, grant } = await withStale(t, 'kms:CreateGrant')
  const KeyId = await newKey()
  await grant(KeyId)
  t.deepEqual(await resultsOf(async () => (await kms.listGrants({ KeyId })).Grants?.length), [0, 0, 1])
})

test('calls with the grant token, and calls that need no grant, succeed and use up no read', async (t) => {
  const { kms, newKey, grant, encrypt } = await withStale(t, 'kms:CreateGrant')
  const KeyId = await newKey()
  const { GrantToken = '' } = await grant(KeyId)
  t.is(await encrypt(KeyId, [GrantToken]), 'allowed')
  t.is(await verdict(kms.encrypt({ KeyId, Plaintext })), 'allowed')
  t.deepEqual(await resultsOf(() => encrypt(KeyId)), ['denied', 'denied', 'allowed'])
})

test('a repeated CreateGrant does not hide a visible grant again', async (t) => {
  const { kms, newKey, encrypt } = await withStale(t, 'kms:CreateGrant')
  const KeyId = await newKey()
  const grant = () =>
    kms.createGrant({ KeyId, Name: 'job', GranteePrincipal: userArn('nobody'), Operations: ['Encrypt'] })
  await grant()
  await resultsOf(() => encrypt(KeyId))
  await grant()
  t.is(await encrypt(KeyId), 'allowed')
})

for (const [change, before, after, expected] of [
  ['adds', [], [OF_NOBODY], ['denied', 'denied', 'allowed']],
  ['removes', [OF_NOBODY], [], ['allowed', 'allowed', 'denied']],
] as const) {
  test(`a stale key policy that ${change} a permission applies after its reads`, async (t) => {
    const { kms, newKey, encrypt } = await withStale(t, 'kms:PutKeyPolicy')
    const [KeyId, other] = [await newKey({}, ...before), await newKey({}, OF_NOBODY)]
    await kms.putKeyPolicy({ KeyId, Policy: policy(OF_ACCOUNT, ...after) })
    t.is(await encrypt(other), 'allowed')
    t.is(await verdict(kms.encrypt({ KeyId, Plaintext })), 'allowed')
    t.deepEqual(await resultsOf(() => encrypt(KeyId)), [...expected])
  })
}

test('GetKeyPolicy returns the old policy while the new one is stale', async (t) => {
  const { kms, newKey } = await withStale(t, 'kms:PutKeyPolicy')
  const KeyId = await newKey()
  await kms.putKeyPolicy({ KeyId, Policy: policy(OF_ACCOUNT, OF_NOBODY) })
  const isNew = async () => (await kms.getKeyPolicy({ KeyId })).Policy?.includes('nobody')
  t.deepEqual(await resultsOf(isNew), [false, false, true])
})

test('a write that names a stale key gets NotFoundException, and has no effect', async (t) => {
  const { kms, newKey } = await withStale(t, 'kms:CreateKey')
  const TargetKeyId = await newKey()
  const results = await resultsOf(() => verdict(kms.createAlias({ AliasName: 'alias/new', TargetKeyId })))
  t.deepEqual(
    results.map((result) => result.split(':')[0]),
    ['NotFoundException', 'NotFoundException', 'allowed'],
  )
})

test('a stale alias is not found, and ListAliases omits it', async (t) => {
  const { kms, newKey } = await withStale(t, 'kms:CreateAlias')
  const KeyId = await newKey()
  await kms.createAlias({ AliasName: 'alias/new', TargetKeyId: KeyId })
  const count = async () => (await kms.listAliases({ KeyId })).Aliases?.length
  await t.throwsAsync(kms.describeKey({ KeyId: 'alias/new' }), { name: 'NotFoundException' })
  t.deepEqual([await count(), await count()], [0, 1])
})

test('a key still encrypts while DisableKey is stale', async (t) => {
  const { kms, newKey, encrypt } = await withStale(t, 'kms:DisableKey')
  const KeyId = await newKey({}, OF_NOBODY)
  await kms.disableKey({ KeyId })
  const results = await resultsOf(() => encrypt(KeyId))
  t.deepEqual(
    results.map((result) => result.split(':')[0]),
    ['allowed', 'allowed', 'DisabledException'],
  )
})

test('a change that the fault does not name is visible at once', async (t) => {
  const { newKey, grant, encrypt } = await withStale(t, 'kms:PutKeyPolicy')
  const KeyId = await newKey()
  await grant(KeyId)
  t.is(await encrypt(KeyId), 'allowed')
})
