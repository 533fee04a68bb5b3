import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { HSM_RETURN } from '@hsmlab/domain/hsm'
import type { Fault, Loss } from '@hsmlab/operator-api'
import type { Logs } from '../src/logs/log-source.ts'
import { faultLossesIn } from '../src/losses/fault-losses.ts'
import { FIRST, SECOND } from './support/memory-logs.ts'
import {
  change,
  control,
  destroy,
  generate,
  hsm,
  logsOf,
  NEW,
  onBoth,
  replicate,
  type Script,
  share,
  user,
} from './support/script.ts'

const PROVISIONED: Script = [FIRST, SECOND].map((hsmId) =>
  control('HsmProvisioned', { hsmId, serialNumber: '1', identityKey: 'AAAA' }),
)
const ONLY_ON_FIRST: Script = [
  generate(1, 'both'),
  replicate(1, 'both'),
  generate(2, 'only'),
  hsm('UserCreated', user('bob')),
]
const [TAMPER, REPLACE] = [
  { fault: 'tamper', hsm: FIRST },
  { fault: 'replace-hsm', hsm: FIRST },
] as const
const BOTH: ReadonlyArray<Fault> = [TAMPER, { fault: 'lose-storage', hsm: SECOND }]

const backup = (backupId: string): Script => {
  const taken = { backupId, size: 1, digest: backupId.at(-1)?.repeat(64), position: 1 }
  return [hsm('BackupTaken', taken), control('BackupTaken', { ...taken, hsmId: FIRST })]
}
const [OLDER, NEWER] = ['backup-aaaaaaaaaaa', 'backup-bbbbbbbbbbb']

const nameOf = (loss: Loss): string => {
  if (loss.kind === 'policy') return `policy: ${loss.change}`
  if (!('clusterId' in loss)) return loss.kind
  const details = `${loss.backupId ? ` in ${loss.backupId}` : ''}${loss.change ? `: ${loss.change}` : ''}`
  return `${loss.kind} ${'label' in loss ? loss.label : loss.username}${details}`
}

type Situation = Readonly<{
  off?: string
  unread?: string
  damaged?: string
  damagedBackup?: string
  unverified?: true
}>

const lost = async (
  script: Script,
  faults: ReadonlyArray<Fault>,
  { off, unread, damaged, damagedBackup, unverified }: Situation = {},
) => {
  const all = logsOf([...PROVISIONED, ...script], damaged)
  const live = async () => E.right({ length: 0, bytes: new Uint8Array() })
  const logs: Logs = {
    ...all,
    sources: all.sources
      .filter(({ log }) => log !== unread)
      .map((each) => ({ ...each, live: each.log === off ? undefined : live })),
    verifyBackups: async () =>
      unverified
        ? E.left({ code: 'ServiceAway', message: 'No answer.' })
        : E.right({ checked: 1, damaged: damagedBackup ? [damagedBackup] : [] }),
  }
  const result = await faultLossesIn(logs, faults, off === FIRST ? [{ fault: 'kill-hsm', hsm: FIRST }] : [])
  return E.isLeft(result) ? result.left : result.right.map(nameOf).sort()
}

test('a destroyed HSM takes along what no other HSM has, even one that is off', async (t) => {
  t.deepEqual(await lost(ONLY_ON_FIRST, [TAMPER]), ['key only', 'user bob'])
  t.deepEqual(await lost(ONLY_ON_FIRST, [TAMPER], { off: SECOND }), ['key only', 'user bob'])
  t.deepEqual(await lost(ONLY_ON_FIRST, [{ ...TAMPER, hsm: SECOND }]), [])
})

test('a deleted key is no loss if the other HSM has its tombstone, or never had the key', async (t) => {
  t.deepEqual(await lost([generate(1, 'a'), destroy(1, SECOND), generate(2, 'b'), destroy(2)], [TAMPER]), [])
})

const BOB = onBoth('UserCreated', { ...user('bob'), changedAt: 1 })
const KEY = [generate(1, 'k', { CKA_EXTRACTABLE: true }), replicate(1, 'k', { CKA_EXTRACTABLE: true })]
const byAdmin = (type: string, data: object): Script => onBoth(type, { ...user('admin', 'admin'), ...data })
const TIGHTEN = change(1, 'k', { CKA_EXTRACTABLE: false }, 2)

/** A history, a change on both HSMs, and its loss. */
const CHANGES: ReadonlyArray<readonly [Script, Script, ReadonlyArray<string>]> = [
  [KEY, [destroy(1), destroy(1, SECOND)], ['key-deletion k']],
  [KEY, [TIGHTEN, { ...TIGHTEN, log: SECOND }], ['key-protection k: extractable changes from false to true']],
  [
    [...BOB, generate(1, 'k'), replicate(1, 'k'), ...share(1, 'k', true, 2)],
    share(1, 'k', false, 3),
    ['key-protection k: shared with bob again'],
  ],
  [[generate(1, 'k'), replicate(1, 'k'), ...share(1, 'k', true, 2)], share(1, 'k', false, 3), []],
  [BOB, onBoth('UserDeleted', { ...user('bob'), changedAt: 2 }), ['user-deletion bob']],
  [
    BOB,
    onBoth('PasswordChanged', { ...user('bob'), changedAt: 2, signer: { publicKey: 'AAAA', mfa: true } }),
    ['password bob', 'user-protection bob: no second factor is needed'],
  ],
  [
    BOB,
    Array.from({ length: 6 }, () =>
      onBoth('LoginRefused', { ...user('bob'), hsmReturn: HSM_RETURN.loginFailure }),
    ).flat(),
    ['user-protection bob: the lockout ends'],
  ],
  [[], byAdmin('QuorumValueSet', { service: 'user', value: 2 }), ['policy: user-quorum changes from 2 to 1']],
  [[], byAdmin('MtlsLevelSet', { level: 'cluster' }), ['policy: mtls-enforcement changes from cluster to none']],
]
const on = (hsmId: string, script: Script): Script => script.filter(({ log }) => log === hsmId)

test('a deletion or a tightened protection is lost only if no other HSM knows it', async (t) => {
  for (const [history, changes, named] of CHANGES) {
    t.deepEqual(await lost([...history, ...on(FIRST, changes)], [TAMPER]), [...named])
    t.deepEqual(await lost([...history, ...on(FIRST, changes)], [REPLACE], { off: FIRST }), [...named])
    t.deepEqual(await lost([...history, ...on(FIRST, changes)], [REPLACE]), [], `${named.join()} is handed over`)
    t.deepEqual(await lost([...history, ...on(SECOND, changes)], [TAMPER]), [], `${named.join()} is on the other HSM`)
    t.deepEqual(await lost([...history, ...changes], [TAMPER]), [], `${named.join()} is on both HSMs`)
  }
})

test('a deletion or a tightened protection is lost if the restored backup is older', async (t) => {
  for (const [history, changes, named] of CHANGES) {
    t.deepEqual(await lost([...history, ...backup(OLDER), ...changes], BOTH), [...named])
    t.deepEqual(await lost([...history, ...changes, ...backup(OLDER)], BOTH), [], String(named))
  }
})

test('the users of an HSM that is already being replaced are not lost a second time', async (t) => {
  const place = { availabilityZone: 'us-east-1b', subnetId: 'subnet-00000000000000000', eniId: 'eni-00000000000000003' }
  const successor = { hsmId: NEW, lane: 3, origin: 'backup', eniIp: '10.0.0.11', ...place }
  const faults = [{ ...TAMPER, hsm: SECOND }]
  const script = [hsm('UserCreated', user('bob'), SECOND)]
  t.deepEqual(await lost(script, faults), ['user bob'])
  // The replacement has named that user already.
  const replacement = [
    control('HsmCreationStarted', successor),
    control('HsmRetirementScheduled', { hsmId: SECOND, replacementId: NEW }),
  ]
  t.deepEqual(await lost([...script, ...replacement], faults), [])
})

test('a password that only the destroyed HSM has is lost', async (t) => {
  t.deepEqual(await lost([hsm('PasswordChanged', { ...user('user1'), changedAt: 5 })], [TAMPER]), ['password user1'])
  t.deepEqual(await lost(onBoth('PasswordChanged', { ...user('user1'), changedAt: 5 }), [TAMPER]), [])
})

test('a replaced HSM hands over its keys unless it is off, and its users only as the source of the backup', async (t) => {
  t.deepEqual(await lost(ONLY_ON_FIRST, [REPLACE]), [])
  t.deepEqual(await lost(ONLY_ON_FIRST, [REPLACE], { off: FIRST }), ['key only', 'user bob'])
  const onSecond = [replicate(2, 'only'), hsm('UserCreated', user('bob'), SECOND)]
  t.deepEqual(await lost(onSecond, [{ ...REPLACE, hsm: SECOND }]), ['user bob'])
  t.deepEqual(await lost(onSecond, [{ ...REPLACE, hsm: SECOND }], { off: FIRST }), [])
})

test('without another HSM the newest backup decides, and an older one replaces it only as a hint', async (t) => {
  const script = [generate(1, 'old'), ...backup(OLDER), generate(2, 'new'), ...backup(NEWER), generate(3, 'late')]
  t.deepEqual(await lost(script, BOTH), ['key late'])
  t.deepEqual(await lost(script, [TAMPER]), ['key late', `key new in ${NEWER}`, `key old in ${NEWER}`])
  t.deepEqual(await lost(script, BOTH, { damagedBackup: NEWER }), [
    'key late',
    'key new',
    `key old in ${OLDER}`,
    `user admin in ${OLDER}`,
    `user user1 in ${OLDER}`,
  ])
  t.deepEqual(await lost([generate(1, 'a')], BOTH), ['key a', 'user admin', 'user user1'])
})

test('an unreadable log makes the result unchecked only if it matters', async (t) => {
  t.deepEqual(await lost([], [TAMPER], { unread: FIRST }), ['unchecked'])
  t.deepEqual(await lost([], [TAMPER], { unread: SECOND }), ['unchecked'])
  t.deepEqual(await lost([], [REPLACE], { unread: SECOND }), [])
  t.deepEqual(await lost([], [TAMPER], { damaged: SECOND }), ['unchecked'])
  t.deepEqual(await lost([], [TAMPER], { damaged: SECOND, off: SECOND }), ['user admin', 'user user1'])
})

test('the last HSM with content is the source of its successor, even while it is off', async (t) => {
  const script = [...ONLY_ON_FIRST, hsm('HsmZeroized', { reason: 'tamper' }, SECOND)]
  t.deepEqual(await lost(script, [REPLACE], { off: FIRST }), [])
})

test('an HSM that has already lost its content keeps no backup from being restored', async (t) => {
  const script = [generate(1, 'old'), ...backup(OLDER), generate(2, 'new')]
  t.deepEqual(await lost(script, [TAMPER], { damaged: SECOND, off: SECOND }), ['key new'])
})

test('the result is unchecked if the backup that would be restored cannot be verified or read', async (t) => {
  t.deepEqual(await lost(backup(OLDER), BOTH), [])
  t.deepEqual(await lost(backup(OLDER), BOTH, { unverified: true }), ['unchecked'])
  t.deepEqual(await lost(on('controller', backup(OLDER)), BOTH), ['unchecked'])
})
