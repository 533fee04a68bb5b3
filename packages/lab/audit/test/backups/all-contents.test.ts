import test from 'ava'
import { allContentsIn } from '../../src/backups/all-contents.ts'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import { change, control, destroy, generate, replicate } from '../support/script.ts'
import { BACKUP, backUp, instanceOf, LATER } from './scripts.ts'

const COPY = 'backup-ccccccccccc'
const SCRIPT = [
  generate(1, 'old'),
  generate(2, 'both'),
  replicate(2, 'both'),
  ...backUp(),
  destroy(1),
  generate(3, 'new'),
  replicate(3, 'new'),
  ...backUp(LATER, SECOND),
  control('BackupCopyStarted', { backupId: COPY, sourceBackup: BACKUP, destinationRegion: 'eu-west-1', tags: [] }),
]

test('each key is listed once, with the backups and copies that contain it', async (t) => {
  const { backups, groups, omitted } = right(await allContentsIn(instanceOf(SCRIPT)))
  t.like(
    backups,
    [BACKUP, LATER, COPY].map((backupId) => ({ backupId, isRead: true, keys: 2 })),
  )
  const lines = groups.flatMap((group) => group.keys.map(({ label }) => `${label} ${group.backups.join()}`))
  t.deepEqual([lines.toSorted(), omitted], [['both 0,1,2', 'new 1', 'old 0,2'], 0])
  t.true(groups[0]?.users.includes('user1'))
})

test('a backup whose log is unreadable is unknown, and not empty', async (t) => {
  const logs = instanceOf(SCRIPT)
  const { backups } = right(await allContentsIn({ ...logs, sources: logs.sources.filter(({ log }) => log !== FIRST) }))
  t.like(backups, [{ isRead: false, keys: undefined }, { isRead: true }, { isRead: false }])
})

test('entries that do not fit are counted', async (t) => {
  const { backups, groups, omitted } = right(await allContentsIn(instanceOf(SCRIPT), 0))
  t.deepEqual([groups, omitted], [[], 3 + (backups[0]?.users ?? 0)])
})

test('a key in a backup also has the label that it got later', async (t) => {
  const { groups } = right(
    await allContentsIn(instanceOf([generate(1, 'early'), ...backUp(), change(1, 'late', {}, 2)])),
  )
  t.like(
    groups.flatMap(({ keys }) => keys),
    [{ label: 'early', otherNames: ['late'] }],
  )
})
