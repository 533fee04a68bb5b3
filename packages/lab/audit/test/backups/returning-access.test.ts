import test from 'ava'
import { HSM_RETURN, type MutableAttributes, toTemplateText } from '@hsmlab/domain/hsm'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import {
  change,
  destroy,
  generate,
  hsm,
  onBoth,
  record,
  replicate,
  type Script,
  share,
  stampOf,
  user,
} from '../support/script.ts'
import { backUp, clusterOf, compared, hsmOf, OF_RESTORE, related, removeCluster, removeHsm } from './scripts.ts'

const access = async (...args: Parameters<typeof compared>) =>
  (await compared(...args)).effects?.access.map((each) =>
    [each.kind, 'name' in each && each.name, 'user' in each && each.user, 'isAsBefore' in each && 'as before']
      .filter(Boolean)
      .join(' '),
  )

const DELETE_KEY = [destroy(1), destroy(1, SECOND)]
const [LOOSE, TIGHT] = [{ CKA_EXTRACTABLE: true }, { CKA_EXTRACTABLE: false }]

type Attributes = Partial<MutableAttributes>
type KeyCase = readonly [loose: Attributes, tight: Attributes, named: string]
const [ONE, TWO] = [toTemplateText({ CKA_SIGN: false }), toTemplateText({ CKA_SIGN: false, CKA_WRAP: false })]
const KEY_CASES: ReadonlyArray<KeyCase> = [
  [LOOSE, TIGHT, 'extractable'],
  [{ CKA_WRAP_WITH_TRUSTED: false }, { CKA_WRAP_WITH_TRUSTED: true }, 'attribute wrap-with-trusted'],
  [{}, { CKA_WRAP_TEMPLATE: ONE }, 'attribute wrap-template'],
  [{ CKA_UNWRAP_TEMPLATE: ONE }, { CKA_UNWRAP_TEMPLATE: TWO }, 'attribute unwrap-template'],
  ...'trusted modifiable destroyable encrypt decrypt sign verify wrap unwrap derive'.split(' ').map((name): KeyCase => {
    const constant = `CKA_${name.toUpperCase()}`
    return [{ [constant]: true }, { [constant]: false }, `attribute ${name}`]
  }),
]

test('an attribute is named only if the backup has its looser value, also after the deletion of the key', async (t) => {
  for (const [loose, tight, named] of KEY_CASES)
    for (const end of [[], DELETE_KEY]) {
      const between = (saved: Attributes, last: Attributes) =>
        access([generate(1, 'k', saved), ...backUp(), change(1, 'renamed', last, 2), ...end])
      t.deepEqual(
        [
          await between(loose, tight),
          await between(tight, loose),
          await between(loose, loose),
          await between(tight, tight),
        ],
        [[named], [], [], []],
        named,
      )
    }
})

test('an entry has the reference and label of its key, and both values', async (t) => {
  const { effects } = await compared([
    generate(1, 'k', { CKA_SIGN: true }),
    ...backUp(),
    change(1, 'k', { CKA_SIGN: false }, 2),
  ])
  t.deepEqual(effects?.access, [
    { kind: 'attribute', key: '0x0000000000000001', label: 'k', name: 'sign', from: false, to: true },
  ])
})

test('both halves of a deleted pair have a last state', async (t) => {
  const pair = hsm('KeyPairGenerated', { publicRecord: record(1, 'public'), privateRecord: record(2, 'private') })
  t.like(await compared([pair, ...backUp(), destroy(1), destroy(2)]), { unchecked: [], effects: { access: [] } })
})

test('a share is named if it was revoked, or if its key returns', async (t) => {
  const shared = [...onBoth('UserCreated', user('bob')), generate(1, 'k'), ...share(1, 'k', true, 2)]
  const revoke = share(1, 'k', false, 3)
  t.deepEqual(await access([...shared, ...backUp()]), [])
  t.deepEqual(await access([...shared, ...backUp(), ...revoke]), ['share bob'])
  t.deepEqual(await access([...shared, ...backUp(), ...revoke, ...DELETE_KEY]), ['share bob'])
  t.deepEqual(await access([...shared, ...backUp(), ...DELETE_KEY]), ['share bob as before'])
  t.deepEqual(await access([...shared, ...onBoth('UserDeleted', user('bob')), ...backUp(), ...revoke]), [])
})

test('the share of a returning key is new access for a user who has taken the name since', async (t) => {
  const account = (type: string, changedAt: number) => onBoth(type, { ...user('bob'), changedAt })
  const again = [...account('UserDeleted', 2), ...account('UserCreated', 3)]
  const between = (before: Script, after: Script) =>
    access([
      ...account('UserCreated', 1),
      ...before,
      generate(1, 'k'),
      ...share(1, 'k', true, 2),
      ...backUp(),
      ...DELETE_KEY,
      ...after,
    ])
  t.deepEqual(await between([], again), ['password bob', 'share bob'])
  t.deepEqual(await between(again, []), ['share bob as before'])
  t.deepEqual(await between([], account('UserDeleted', 2)), ['user bob', 'share bob as before'])
  t.deepEqual(await between([], account('PasswordChanged', 2)), ['password bob', 'share bob as before'])
})

const bob = (type: string, more: object = {}): Script => onBoth(type, { ...user('bob'), ...more })
const password = (changedAt: number, mfa?: boolean): Script =>
  bob('PasswordChanged', { changedAt, ...(mfa !== undefined && { signer: { publicKey: 'AAAA', mfa } }) })
const failures = (count: number): Script =>
  Array.from({ length: count }, () => bob('LoginRefused', { hsmReturn: HSM_RETURN.loginFailure })).flat()
const signingKey = (publicKey: string): Script => bob('QuorumKeyRegistered', { publicKey })
const recreate = (role: string): Script => [...bob('UserDeleted'), ...bob('UserCreated', { role, changedAt: 1 })]

type Case = readonly [beforeBackup: Script, afterBackup: Script, named: ReadonlyArray<string>]
const USER_CASES: ReadonlyArray<Case> = [
  [[], [], []],
  [[], password(2), ['password']],
  [[], password(2, true), ['password', 'no-mfa']],
  [password(2, true), [], []],
  [password(2, true), password(3), ['password', 'signing-key']],
  [[], failures(5), []],
  [[], failures(6), ['unlocked']],
  [failures(6), failures(1), []],
  [[], signingKey('AAAA'), []],
  [signingKey('AAAA'), signingKey('BBBB'), ['signing-key']],
  [[], recreate('admin'), ['crypto-user']],
  [recreate('admin'), recreate('crypto-user'), ['admin']],
  [[], onBoth('UserReplicated', { user: { ...user('bob'), failures: 0, changedAt: 2 } }), ['password']],
  // The second HSM misses the change.
  [password(2, true).slice(0, 1), [], []],
  [[], [...password(2, true).slice(0, 1), ...bob('LoginSucceeded')], ['password', 'no-mfa']],
]

test('a user is compared with the newest state on any HSM, also after the deletion of the user', async (t) => {
  for (const [index, [before, after, kinds]] of USER_CASES.entries()) {
    const script = [...bob('UserCreated', { changedAt: 1 }), ...before, ...backUp(), ...after]
    const named = kinds.map((kind) => `${kind} bob`)
    t.deepEqual(await access(script), named, `case ${index}`)
    t.deepEqual(
      await access([...script, ...bob('UserDeleted', { changedAt: 9 })]),
      ['user bob', ...named],
      `case ${index}, deleted`,
    )
  }
})

const byAdmin = (type: string, data: object): Script => onBoth(type, { ...user('admin', 'admin'), ...data })
const anchor = (certificate: string): Script =>
  byAdmin('TrustAnchorRegistered', { anchor: { reference: 1, certificate } })
const NO_ANCHOR = byAdmin('TrustAnchorDeregistered', { reference: 1 })
const timeouts = (shorter: object): Script =>
  byAdmin('TokenTimeoutsSet', { timeouts: { generated: 600, approved: 600, ...shorter } })

test('a policy is named once, and only if the backup has its looser value', async (t) => {
  const quorum = (service: string, value: number): Script => byAdmin('QuorumValueSet', { service, value })
  const cases: ReadonlyArray<readonly [loosen: Script, tighten: Script, name: string]> = [
    ...['user', 'quorum', 'cluster'].map(
      (service) => [quorum(service, 2), quorum(service, 3), `${service}-quorum`] as const,
    ),
    ...['generated', 'approved'].map(
      (state) => [timeouts({}), timeouts({ [state]: 60 }), `${state}-token-timeout`] as const,
    ),
    [byAdmin('MtlsLevelSet', { level: 'none' }), byAdmin('MtlsLevelSet', { level: 'cluster' }), 'mtls-enforcement'],
    [anchor('A'), NO_ANCHOR, 'mtls-trust-anchor'],
  ]
  for (const [loosen, tighten, name] of cases) {
    t.deepEqual(await access([...loosen, ...backUp(), ...tighten]), [`policy ${name}`])
    t.deepEqual(await access([...tighten, ...backUp(), ...loosen]), [], name)
    t.deepEqual(await access([...loosen, ...backUp()]), [], name)
  }
  t.deepEqual(await access([...anchor('A'), ...backUp(), ...NO_ANCHOR, ...anchor('B')]), ['policy mtls-trust-anchor'])
})

const SAVED = [generate(1, 'k', LOOSE), replicate(1, 'k', LOOSE), ...backUp()]
const [LOOSE_KEY, TIGHT_KEY] = [record(1, 'k', LOOSE), record(1, 'k', TIGHT, 2)]
const TIGHTEN = change(1, 'k', TIGHT, 2)

test('the last state of a key counts if only an HSM that is gone had it', async (t) => {
  t.deepEqual(await access([...SAVED, TIGHTEN, ...removeHsm(FIRST), destroy(1, SECOND)]), ['extractable'])
})

test('the last state of a key is the one after its latest return', async (t) => {
  const again = { ...LOOSE_KEY, generation: 2 }
  const tombstone = { handle: 1, generation: 2, mac: 'DEAD', maskingKeyId: '0'.repeat(16), stamp: stampOf(10) }
  t.deepEqual(
    await access([
      ...SAVED,
      TIGHTEN,
      ...DELETE_KEY,
      ...onBoth('KeyInserted', { record: again }),
      ...onBoth('KeyDeleted', { tombstone }),
    ]),
    [],
  )
})

test('a key that a replacement has dropped is compared with the newest replaced cluster that had it', async (t) => {
  const replaced = [...SAVED, TIGHTEN, ...removeCluster('a', 'ab')]
  const named = (...middle: Script) => access([...replaced, ...middle, ...related('e')], undefined, clusterOf('e'))
  t.deepEqual(await named(), ['extractable'])
  t.deepEqual(await named(...related('c', [LOOSE_KEY]), ...removeCluster('c')), [])
  t.deepEqual(await named(...related('c', [LOOSE_KEY], OF_RESTORE), ...removeCluster('c')), ['extractable'])
  t.deepEqual(await named(...related('c', [LOOSE_KEY])), ['extractable'])
  t.deepEqual(await named(...related('c', [LOOSE_KEY], { source: undefined }), ...removeCluster('c')), ['extractable'])
  t.deepEqual(await access([...SAVED, ...DELETE_KEY, ...related('c', [TIGHT_KEY]), ...removeCluster('c')]), [])
})

test('a last state that may be in an unreadable log is reported as unchecked', async (t) => {
  const unchecked = async (script: Script, log: string) => (await compared(script, log)).unchecked
  const gone = [...SAVED, ...removeHsm(SECOND)]
  const text =
    'These may return less protected, because a log with their last state cannot be read: 0x0000000000000001.'
  t.deepEqual(await unchecked(gone, SECOND), [])
  t.deepEqual(await unchecked([...gone, destroy(1)], SECOND), [text])
  t.true((await unchecked([...SAVED, ...DELETE_KEY], SECOND)).includes(text))
  t.deepEqual(await unchecked([...SAVED, ...DELETE_KEY, ...related('c'), ...removeCluster('c')], hsmOf('c')), [])
  const handles = [2, 3, 4, 5, 6]
  const many = [...handles.map((handle) => generate(handle, 'k')), ...gone, ...handles.map((handle) => destroy(handle))]
  t.regex(String(await unchecked(many, SECOND)), /6\.$/)
  t.regex(String(await unchecked([...many, destroy(1)], SECOND)), /6, and more\.$/)
})
