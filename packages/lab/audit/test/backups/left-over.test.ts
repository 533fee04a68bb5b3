import test from 'ava'
import { keyHistoryIn } from '../../src/key-history/key-history.ts'
import { right } from '../support/results.ts'
import { control, generate, record, replicate, type Script } from '../support/script.ts'
import { BACKUP, backUp, clusterOf, hsmOf, instanceOf, LATER, OF_RESTORE, related, removeCluster } from './scripts.ts'

const OF_CLONE = 'backup-ccccccccccc'
const pending = (backupId: string, more = {}) =>
  control('BackupDeletionStarted', { backupId, deletesAt: 9e15, ...more })

const cloned = (settings: object, end: Script): Script => [
  generate(1, 'cards'),
  replicate(1, 'cards'),
  ...backUp(LATER),
  ...related('c', [record(1, 'cards')], settings),
  ...backUp(OF_CLONE, hsmOf('c'), clusterOf('c')),
  ...removeCluster('c'),
  ...end,
]
const DELETED = [pending(OF_CLONE, { clusterId: clusterOf('c') })]

for (const [title, script, isNamed] of [
  ["a deleted backup of a restore's removed clone", cloned(OF_RESTORE, DELETED), false],
  ["a ready backup of a restore's removed clone", cloned(OF_RESTORE, []), true],
  ["a deleted backup of a user's own clone", cloned({}, DELETED), true],
] as const) {
  test(`${title} is ${isNamed ? 'in' : 'not in'} the history of a key`, async (t) => {
    const history = right(await keyHistoryIn(instanceOf([...script, ...backUp(BACKUP)]), 'cards', {}))
    t.is(JSON.stringify(history).includes(OF_CLONE), isNamed)
  })
}

test("a key that is in no backup but a removed clone's has a note about it", async (t) => {
  const script = cloned(OF_RESTORE, [...DELETED, pending(LATER), control('BackupDeleted', { backupId: LATER })])
  const { custody } = right(await keyHistoryIn(instanceOf(script), 'cards', {}))
  t.deepEqual(custody?.backups, [])
  t.regex(String(custody?.unknown), /deleted backups of a restore's clone/)
})
