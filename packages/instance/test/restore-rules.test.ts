import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Item } from '@hsmlab/audit'
import type { ResultRequest } from '../src/restore/run-restore.ts'
import { keyItem, policyItem, type ScriptedInstance, userItem } from './support/scripted-restore.ts'
import { before, DELETED, denying, KEPT, LATER, tryRestore, USER1, usualInstance } from './support/try-restore.ts'

type Options = Parameters<typeof usualInstance>[0]
type Case = Readonly<
  [cause: RegExp, options: Options, request?: Partial<ResultRequest>, change?: (instance: ScriptedInstance) => unknown]
>

const KEY = { key: 'deleted' }
const ADMIN = { CLOUDHSM_ROLE: 'admin', CLOUDHSM_PIN: 'admin:secret' }
const many = (count: number, item: (i: number) => Item): Item[] =>
  Array.from({ length: count }, (_, i) => item(i + 100))
const tagged = (count: number) => (instance: ScriptedInstance) =>
  (instance.original.tags = Array.from({ length: count }, (_, i) => ({ key: `tag${i}`, value: '' })))
const setting = (values: object) => (instance: ScriptedInstance) => Object.assign(instance.settings, values)
const silence = (instance: ScriptedInstance) => instance.silentHsms.add(Object.keys(instance.original.hsms)[1] ?? '')
const sharedKey = (fields = {}): Item => keyItem('deleted', 2, { 'shared-users': ['gone'], ...fields })
const inBackup = (...saved: Item[]): Options => ({ saved, now: [] })

const REFUSALS: ReadonlyArray<Case> = [
  [/in the backup, .* quorum[^]*disconnect-custom-key-store/, inBackup(policyItem({ 'user-quorum': 2 }))],
  [/in original, .* quorum/, { now: [policyItem({ 'user-quorum': 2 })] }],
  [/mutual TLS is enforced/, inBackup(policyItem({ 'mtls-enforcement': 'cluster' }))],
  [/kmsuser cannot be created/, inBackup(userItem('kmsuser', 'admin'))],
  [/In the backup, admin needs a second factor[^]*disconnect/, inBackup(userItem('admin', 'admin', { mfa: true }))],
  [/In the cluster, admin is locked/, { now: [userItem('admin', 'admin', { locked: true })] }],
  [/password of admin has changed/, { now: [userItem('admin', 'admin', {}, 2)] }],
  [/An admin must give kmsuser/, {}, {}, setting({ admin: 'changed' })],
  [/An admin must give kmsuser a new/, { hsms: 1 }, {}, setting({ admin: 'changed' })],
  [/Remove 1 from original/, {}, {}, tagged(46)],
  [/quota of 1 clusters/, {}, {}, setting({ clustersMax: 1 })],
  [/--hsm-quota 5/, {}, {}, setting({ hsmsMax: 4 })],
  [/client proxy does not answer/, {}, {}, setting({ silent: 1 })],
  [/final backup of original could lack keys/, {}, {}, silence],
  [/key replicate needs every HSM/, {}, KEY, silence],
  [/sink cannot store records/, {}, KEY, setting({ isSinkStopped: true })],
  [/--hsm-quota 4/, {}, KEY, setting({ hsmsMax: 3 })],
  [/No HSM of original answers/, { hsms: 0 }, KEY],
  [/No cluster with HSMs/, {}, KEY, (instance) => (instance.original.phase = 'DELETED')],
  [/logs in as the key's owner/, {}, { ...KEY, environment: {} }],
  [/The backup has no admin user1/, {}, { ...KEY, environment: { ...USER1, CLOUDHSM_ROLE: 'admin' } }],
  [/In the backup, user1 is locked/, inBackup(userItem('user1', 'crypto-user', { locked: true })), KEY],
  [/owner gone .* was deleted/, inBackup(keyItem('deleted', 2, { owner: 'gone' })), KEY],
  [/Only its owner kmsuser .*CLOUDHSM_ROLE=admin/, inBackup(keyItem('deleted', 2, { owner: 'kmsuser' })), KEY],
  [/only its owner can end/, inBackup(sharedKey()), { ...KEY, environment: ADMIN }],
  [/only a quorum can end/, inBackup(sharedKey({ 'manage-quorum': 2 })), KEY],
  [/Give a client certificate/, inBackup(policyItem({ 'mtls-enforcement': 'cluster' })), KEY],
  [/at most 16666 keys. Delete 1 /, { now: many(16_664, (i) => keyItem(`k${i}`, i)) }, KEY],
  [
    /at most 3333 asymmetric keys/,
    {
      saved: [keyItem('deleted', 2, { class: 'public-key' })],
      now: many(3333, (i) => keyItem(`k${i}`, i, { class: 'public-key' })),
    },
    KEY,
  ],
  [/is a certificate/, inBackup(keyItem('ca', 7, { class: 'certificate' })), { key: 'ca' }],
  [
    /Recover it first/,
    {},
    {},
    ({ original }) => Object.assign(original.backups[0] ?? {}, { state: 'PENDING_DELETION' }),
  ],
  [/declined/, {}, { confirm: async () => E.left({ code: 'NotConfirmed', message: 'declined' }) }],
]

for (const [cause, options, request, change] of REFUSALS) {
  test(`a restore is refused before its first change: ${cause.source}`, async (t) => {
    const instance = usualInstance(options)
    change?.(instance)
    t.regex((await tryRestore(instance, request)).problem?.message ?? '', cause)
    t.deepEqual(instance.changes, [])
  })
}

test('a restore just inside each limit succeeds', async (t) => {
  const quorum = [policyItem({ 'user-quorum': 2 })]
  const cases: ReadonlyArray<Case> = [
    [/tags/, {}, {}, tagged(45)],
    [/HSMs/, {}, {}, setting({ hsmsMax: 5, clustersMax: 2 })],
    [/disconnected/, { saved: quorum, store: 'DISCONNECTED' }],
    [/no return/, { now: quorum, hsms: 1 }],
    [/no HSM/, { hsms: 0 }],
    [
      /new password/,
      { now: [userItem('admin', 'admin', {}, 2)] },
      { environment: { ...ADMIN, DESTINATION_CLOUDHSM_PIN: 'admin:new' } },
    ],
    [/keys/, { now: many(16_663, (i) => keyItem(`k${i}`, i)) }, KEY],
    [/mTLS/, inBackup(policyItem({ 'mtls-enforcement': 'cluster' })), KEY, setting({ isCliTrusted: true })],
    [/key quorum/, inBackup(sharedKey({ 'manage-quorum': 1 })), KEY],
    [/admin/, {}, { ...KEY, environment: ADMIN }],
  ]
  for (const [name, options, request, change] of cases) {
    const instance = usualInstance(options)
    change?.(instance)
    const { problem, warnings } = await tryRestore(instance, request)
    t.deepEqual([problem, warnings, instance.living().length], [undefined, [], 1], name.source)
    t.is(instance.store?.ConnectionState, options?.store ?? 'CONNECTED', name.source)
  }
})

test('both restores are refused while the audit sink is down', async (t) => {
  for (const request of [{}, KEY]) {
    const instance = usualInstance()
    t.like(await tryRestore(instance, request, denying('auditHeads')), { problem: { code: 'AuditSinkAway' } })
    t.deepEqual(instance.changes, [])
  }
})

test('a wrong password is noticed on the original, before a clone exists', async (t) => {
  for (const request of [{}, KEY]) {
    const instance = usualInstance()
    t.like(await tryRestore(instance, request, denying('login')), { problem: { code: 'LoginFailed' } })
    t.deepEqual(instance.changes, [])
  }
})

const sessionKey: Item = { kind: 'key', id: '0x40', fields: { class: 'secret-key' } }
const replaced = (items: ReadonlyArray<Item>, item: Item) => [...items.filter(({ id }) => id !== item.id), item]
const CHANGES: ReadonlyArray<readonly [string, boolean, (items: ReadonlyArray<Item>) => ReadonlyArray<Item>]> = [
  ['a new user', true, (items) => [...items, userItem('bob')]],
  ['a new certificate', true, (items) => [...items, keyItem('ca', 7, { class: 'certificate' })]],
  ['a new password', true, (items) => replaced(items, userItem('user1', 'crypto-user', {}, 2))],
  ['a tightened key', true, (items) => replaced(items, keyItem('kept', 1, { extractable: false }))],
  ['a deleted key', true, (items) => items.filter(({ id }) => id !== KEPT.id)],
  ['a new policy', true, (items) => replaced(items, policyItem({ 'cluster-quorum': 2 }))],
  ['the deletion of a key that was to be lost', false, (items) => items.filter(({ id }) => id !== LATER.id)],
  ['a session key', false, (items) => [...items, sessionKey]],
  ['a new password of kmsuser', false, (items) => replaced(items, userItem('kmsuser', 'crypto-user', {}, 2))],
]

for (const [name, counts, change] of CHANGES) {
  test(`${name} ${counts ? 'stops a replacement, or is named if it comes too late' : 'does not stop a replacement'}`, async (t) => {
    for (const [call, store] of [
      ['CreateHsm', 'CONNECTED'],
      ['ConnectCustomKeyStore', 'CONNECTED'],
      ['DeleteHsm', 'CONNECTED'],
    ] as const) {
      const instance = usualInstance({ store })
      const act = () => (instance.original.items = change(instance.original.items))
      const { problem, result } = await tryRestore(instance, {}, before(call, act))
      const isStopped = counts && call !== 'DeleteHsm'
      t.is(problem?.code, isStopped ? 'ClusterChanged' : undefined, call)
      if (isStopped)
        t.like(instance, { usedId: 'original', store: { CloudHsmClusterId: 'original', ConnectionState: store } })
      else t.is(result && 'tools' in result ? result.lateChanges?.length : -1, Number(counts))
      if (isStopped) t.is(instance.changes.includes('DisconnectCustomKeyStore'), call !== 'CreateHsm')
    }
  })
}

test('a replacement is undone if an HSM, a proxy or a log of the original fails meanwhile', async (t) => {
  for (const [code, act] of [
    ['ClusterUnhealthy', silence],
    ['ServiceAway', setting({ silent: 1 })],
    [
      'ClusterChanged',
      (instance: ScriptedInstance) =>
        (instance.comparison = { effects: { access: [{ kind: 'signing-key' }] } as never }),
    ],
    [
      'ClusterChanged',
      (instance: ScriptedInstance) => (instance.comparison = { unchecked: ['The log cannot be read.'] }),
    ],
  ] as const) {
    const instance = usualInstance({ store: '' })
    t.like(
      await tryRestore(
        instance,
        {},
        before('CreateHsm', () => act(instance)),
      ),
      { problem: { code } },
    )
    t.deepEqual(instance.living(), [instance.original])
  }
})

test('the result names what the final backup lacks, or says that it could not be checked', async (t) => {
  const instance = usualInstance({ now: [userItem('dave')] })
  instance.notOnLastHsm.push('dave')
  t.like(await tryRestore(instance), { result: { finalBackupLacks: [{ id: 'dave' }], lateChanges: [] }, warnings: [] })
  const { result = {}, warnings } = await tryRestore(usualInstance(), {}, denying('lastContents'))
  t.false('lateChanges' in result)
  t.regex(warnings.join(), /could not be checked/)
  const other = usualInstance()
  const unknown = await tryRestore(
    other,
    {},
    before('lastContents', () => (other.comparison = { saved: undefined })),
  )
  t.regex(unknown.warnings.join(), /final backup of original could not be checked/)
})

test('failed housekeeping follows the result as a warning, and the next restore starts', async (t) => {
  for (const [request, call, warning] of [
    [KEY, 'DeleteBackup', /backups of the clone .* remain/],
    [KEY, 'DeleteHsm', /The clone .* remains/],
    [{}, 'UntagResource', /untag-resource/],
  ] as const) {
    const instance = usualInstance({ saved: [keyItem('second', 5)], now: [] })
    const { problem, warnings } = await tryRestore(instance, request, denying(call))
    t.is(problem, undefined)
    t.regex(warnings.join(), warning)
    const [cluster] = instance.living()
    if (cluster !== undefined) cluster.items = cluster.items.filter(({ name }) => name !== 'second')
    t.like(
      await tryRestore(instance, { key: 'second' }, denying(call)),
      { result: { keys: [{ isRestored: true }] } },
      call,
    )
  }
  t.deepEqual((await tryRestore(usualInstance(), KEY)).output, [
    'CreateCluster',
    'CreateHsm',
    'key replicate',
    'result',
    'DeleteHsm',
    'DeleteBackup',
    'DeleteCluster',
  ])
})

test('an undo that cannot connect the key store returns it, removes the clone, and says what remains', async (t) => {
  const instance = usualInstance()
  instance.settings['connectsAs'] = 'FAILED'
  const { problem, warnings } = await tryRestore(instance)
  t.is(problem?.code, 'KeyStoreFailed')
  t.regex(warnings.join(), /not connected[^]*kms connect-custom-key-store/)
  t.like(instance.store, { CloudHsmClusterId: 'original', ConnectionState: 'DISCONNECTED' })
  t.deepEqual(instance.living(), [instance.original])
})

test('a clone with a key of its own is never removed, and does not block another restore', async (t) => {
  for (const call of ['TagResource', 'DisconnectCustomKeyStore'] as const) {
    const instance = usualInstance()
    instance.settings['hsmsMax'] = 7
    await tryRestore(
      instance,
      {},
      before('TagResource', ({ kill }) => kill(), 2),
    )
    const clone = instance.living()[1] ?? instance.original
    const generate = () => (clone.items = [...clone.items, keyItem('own', 8)])
    if (call === 'TagResource') generate()
    const { problem, warnings } = await tryRestore(instance, KEY, before(call, generate))
    t.is(problem, undefined)
    t.regex(warnings.join(), /keys of its own: "own"[^]*To finish it[^]*To keep it/)
    t.deepEqual(instance.living(), [instance.original, clone])
  }
})

test('only the same request continues a replacement that is past its point of no return', async (t) => {
  const outcome = async (request: Partial<ResultRequest>, change?: (instance: ScriptedInstance) => unknown) => {
    const instance = usualInstance()
    await tryRestore(
      instance,
      {},
      before('DeleteHsm', ({ kill }) => kill(), 2),
    )
    change?.(instance)
    const { problem, output } = await tryRestore(instance, request)
    return problem?.code ?? output[0]?.split('. ').at(-1)
  }
  const latest = { backup: 'latest' }
  const addOther = (instance: ScriptedInstance) => instance.addCluster('other', [])
  for (const [request, change] of [
    [{}],
    [{ clusterId: 'original' }],
    [latest],
    [{ ...latest, clusterId: 'original' }, addOther],
  ] as const)
    t.is(await outcome(request, change), 'This command continues it.')
  for (const [request, change] of [
    [KEY],
    [{ backup: 'backup-other' }],
    [{ clusterId: 'other' }],
    [latest, addOther],
    [latest, (instance: ScriptedInstance) => instance.backUp(instance.original)],
  ] as const)
    t.is(await outcome(request, change), 'RestoreUnfinished')
})

test('the restore of a key asks about the protections that this key loses, and names its certificate', async (t) => {
  const entry = (kind: string, key: string, user?: string) => ({ kind, key, label: '', ...(user && { user }) })
  const own = [entry('extractable', DELETED.id), entry('share', DELETED.id, 'kmsuser')]
  const instance = usualInstance(
    inBackup(
      keyItem('deleted', 2, { 'shared-users': ['gone', 'kmsuser'] }),
      keyItem('deleted', 7, { class: 'certificate' }),
    ),
  )
  const asked: unknown[] = []
  const confirmKeys: ResultRequest['confirmKeys'] = async (access) =>
    asked.push(access) === 1 ? E.left({ code: 'NotConfirmed', message: '' }) : E.right(undefined)
  const access = [
    ...own,
    { ...entry('share', DELETED.id, 'admin'), isAsBefore: true },
    entry('extractable', KEPT.id),
    entry('share', DELETED.id, 'gone'),
    { kind: 'user', user: 'bob' },
  ]
  instance.comparison = { effects: { access } as never }
  t.like(await tryRestore(instance, { ...KEY, confirmKeys }), { problem: { code: 'NotConfirmed' } })
  t.deepEqual(instance.changes, [])
  const { result, output } = await tryRestore(instance, { ...KEY, confirmKeys })
  t.like(result, { keys: [{ sharedWith: ['kmsuser'], droppedShares: ['gone'] }], certificates: [{ label: 'deleted' }] })
  t.true(output.includes('key unshare'))
  t.like(await tryRestore(instance, { key: 'kept', confirmKeys }), {
    result: { keys: [{ isRestored: false }], certificates: [] },
    output: ['result'],
  })
  await tryRestore(usualInstance(), { ...KEY, confirmKeys })
  t.deepEqual(asked, [own, own])
})

test("only the clone of a replacement gets the original's tags", async (t) => {
  for (const [request, expected] of [
    [{}, ['tag0']],
    [KEY, ['hsmlab:restore']],
  ] as const) {
    const instance = usualInstance()
    tagged(1)(instance)
    await tryRestore(instance, request)
    t.deepEqual(
      Object.values(instance.clusters)[1]?.tags.map(({ key }) => key),
      [...expected],
    )
  }
})

test('clients without settings follow only if they used the original, and would otherwise use another cluster', async (t) => {
  const wasDefault = async (otherCreatedAt?: number) => {
    const instance = usualInstance({ store: '' })
    if (otherCreatedAt !== undefined) instance.addCluster('other', [], { createdAt: otherCreatedAt })
    await tryRestore(instance, { clusterId: 'original' })
    return instance.wasDefault
  }
  t.deepEqual([await wasDefault(), await wasDefault(0), await wasDefault(99)], [false, false, true])
})

test('a full cluster that has the key already is no refusal', async (t) => {
  const instance = usualInstance({ now: many(16_700, (i) => keyItem(`k${i}`, i)) })
  t.like(await tryRestore(instance, { key: 'kept' }), { result: { keys: [{ isRestored: false }] } })
})

test('the backup of a deleted cluster becomes a new cluster without a second comparison', async (t) => {
  const instance = usualInstance({ hsms: 0, store: '' })
  instance.original.phase = 'DELETED'
  t.like(await tryRestore(instance), { result: { backupId: instance.backupId }, warnings: [] })
  t.false(instance.changes.includes('DeleteCluster'))
})

test('a replacement warns before its question if the backup would reject the client certificate', async (t) => {
  for (const isCliTrusted of [false, true]) {
    const instance = usualInstance({ ...inBackup(policyItem({ 'mtls-enforcement': 'cluster' })), store: '' })
    setting({ isCliTrusted })(instance)
    const { warnings } = await tryRestore(instance, { confirm: async () => E.left({ code: 'No', message: '' }) })
    t.is(/will not be able to connect/.test(warnings.join()), !isCliTrusted)
  }
})

test('a restore waits for an audit sink that is reopening its log', async (t) => {
  const instance = usualInstance()
  setting({ isSinkStopped: true })(instance)
  const reopen = () => {
    t.deepEqual(instance.changes, [])
    setting({ isSinkStopped: false })(instance)
  }
  t.is((await tryRestore(instance, {}, before('sinkPositions', reopen, 3))).problem, undefined)
})

test('a key of a backup whose content is unknown is checked on the clone, before it is replicated', async (t) => {
  const instance = usualInstance()
  instance.comparison = { saved: undefined }
  const confirmKeys = async () => E.left({ code: 'NotConfirmed', message: '' })
  const reveal = () => (instance.comparison = { unchecked: ['A log cannot be read.'] })
  const { problem } = await tryRestore(instance, { ...KEY, confirmKeys }, before('CreateHsm', reveal))
  t.deepEqual(
    [problem?.code, instance.original.items.includes(DELETED), instance.living().length],
    ['NotConfirmed', false, 1],
  )
})
