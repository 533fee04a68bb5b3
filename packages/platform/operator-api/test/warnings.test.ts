import test from 'ava'
import { LANE_SIZE } from '@hsmlab/domain'
import { type HsmDescription, limitSharesOf } from '@hsmlab/protocol'
import { bytesText, diskText, isDiskLow, openFileWarnings, warningsOf } from '../src/status/warnings.ts'

const hsm = (facts: Partial<HsmDescription>, name = 'a') =>
  ({ hsmId: `hsm-${name}`, clusterId: 'cluster-a', keys: 0, ...facts }) as HsmDescription
const kindsOf = (facts: Partial<HsmDescription>) => warningsOf([], [hsm(facts)]).map(({ kind }) => kind)

test('a disk is low below a fifth of its size, but always below 32 MB and never above 1 GB', (t) => {
  for (const [totalBytes, limit] of [
    [64e6, 32e6],
    [1e9, 200e6],
    [1e12, 1e9],
  ] as const)
    t.deepEqual(
      [limit - 1, limit].map((freeBytes) => isDiskLow({ freeBytes, totalBytes })),
      [true, false],
    )
})

test('a value that was not measured is neither fine nor a warning', (t) => {
  t.is(isDiskLow({ folderBytes: 1 }), undefined)
  t.deepEqual(limitSharesOf(hsm({})), { 'key-handles': undefined, 'deleted-keys': undefined })
  t.deepEqual(warningsOf([{}], [hsm({})]), [])
})

test('full volumes share one warning, which names them and the least free space', (t) => {
  const disks = [{ freeBytes: 3e6 }, { service: 'region', freeBytes: 2e6 }, { service: 'controller', freeBytes: 2e9 }]
  const [warning, ...others] = warningsOf(disks, [])
  t.deepEqual([warning?.subject, others], ['operator, region', []])
  t.regex(`${warning?.text} ${warning?.fix}`, /^The disk of operator, region has only 2 MB free.*enlarge it/)
  t.like(warningsOf([{ freeBytes: 0 }], []), [{ summary: 'The disk is full' }])
  t.regex(warningsOf([{ freeBytes: 0 }], [])[0]?.fix ?? '', /Free some space before you stop/)
})

test('the warning about key handles begins at 80 %', (t) => {
  t.deepEqual(
    [kindsOf({ handlesUsed: LANE_SIZE * 0.8 - 1 }), kindsOf({ handlesUsed: LANE_SIZE * 0.8 })],
    [[], ['key-handles']],
  )
  t.regex(warningsOf([], [hsm({ handlesUsed: LANE_SIZE - 1 })])[0]?.text ?? '', / 99 % /)
})

test('the warning about deleted keys begins at 80 % of the room that the keys leave', (t) => {
  t.deepEqual([kindsOf({ deletedKeys: 620_000 }), kindsOf({ deletedKeys: 621_000 })], [[], ['deleted-keys']])
  t.deepEqual(
    [230_000, 240_000].map((deletedKeys) => kindsOf({ deletedKeys, keys: 16_666 })),
    [[], ['deleted-keys']],
  )
  t.is(limitSharesOf(hsm({ deletedKeys: 900_000 }))['deleted-keys'], 1)
})

test('a cluster gets one warning, which says that backups fail if any HSM has refused one', (t) => {
  const [near, refusing] = [hsm({ deletedKeys: 700_000 }, 'b'), hsm({ deletedKeys: 1000, isBackupTooLarge: true })]
  t.regex(
    warningsOf([], [near, near])
      .map(({ text }) => text)
      .join(),
    /^cluster-a has 700,000 deleted keys, which take about 90 %[^,]*,[^,]*,[^,]*$/,
  )
  t.regex(warningsOf([], [refusing, near])[0]?.text ?? '', /1,000 deleted keys\. cluster-a cannot be backed up/)
})

test('the line on the disk says what was measured', (t) => {
  const [small, large] = [
    { folderBytes: 1e6, freeBytes: 5e9 },
    { folderBytes: 2e6, freeBytes: 9e9 },
  ]
  t.deepEqual([[small], [small, large], [small, { freeBytes: 1e9 }], [{}]].map(diskText), [
    'Disk: 1 MB used, 5 GB free',
    'Disk: 3 MB used by 2 measured folders, 5 GB free on the fullest disk',
    'Disk: 1 MB used by 1 measured folder, 1 GB free on the fullest disk',
    'Disk: size not measured, free space not measured',
  ])
})

test('sizes have two digits', (t) => {
  t.deepEqual([4096, 999_999, 4_830_000, 123e9, 2e12].map(bytesText), ['4.1 kB', '1 MB', '4.8 MB', '120 GB', '2 TB'])
})

test('an HSM whose log was rolled back has a warning for as long as it runs', (t) => {
  const warnings = warningsOf([], [hsm({}), hsm({}, 'b')], ['hsm-b', 'hsm-gone'])
  t.deepEqual(
    warnings.map(({ kind, subject }) => `${kind} ${subject}`),
    ['rolled-back hsm-b'],
  )
})

test('inodes are low below a fifth of all, but always below 500 and never above 10,000', (t) => {
  for (const [totalInodes, limit] of [
    [1000, 500],
    [10_000, 2000],
    [1e7, 10_000],
  ] as const) {
    const kinds = [limit - 1, limit].map((freeInodes) => warningsOf([{ freeInodes, totalInodes }], [])[0]?.kind)
    t.deepEqual(kinds, ['inodes', undefined])
  }
})

test('the warning about open files begins at 80 %, and ends where connections are refused', (t) => {
  const counts = [819, 820, 959, 960].map((open) => openFileWarnings('region', { open, limit: 1024 }).length)
  t.deepEqual(counts, [0, 1, 1, 0])
})
