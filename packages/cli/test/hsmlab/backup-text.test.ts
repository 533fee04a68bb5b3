import test from 'ava'
import type { BackupComparison, Change, ListedBackup } from '@hsmlab/audit'
import { comparisonText, listText } from '../../src/hsmlab/backup/backup-text.ts'
import { colourFor } from '../../src/hsmlab/colour.ts'

const PLAIN = colourFor(false, {})
const backup = { backupId: 'backup-a', state: 'PENDING_DELETION', takenAtMicros: 0, deletesAtMicros: 0 } as ListedBackup

const shown = (effects: Partial<BackupComparison['effects']>): string => {
  const saved = [{ kind: 'key', id: '0x1', fields: { class: 'certificate' } }]
  return comparisonText({ backup, saved, effects, unchecked: [] } as unknown as BackupComparison, PLAIN)
}

test('a deleted backup is not called expired', (t) => {
  t.regex(listText({ backups: [backup] }, PLAIN), /pending deletion; gone 1970-01-01/)
})

test('a certificate is called a certificate', (t) => {
  const of = { kind: 'key', id: '0x1', name: 'ca', statements: [] } as const
  const changes: ReadonlyArray<Change> = [
    { ...of, change: 'added', fields: [{ name: 'class', to: 'certificate' }] },
    { ...of, change: 'removed', id: '0x2', fields: [{ name: 'class', from: 'certificate' }] },
    { ...of, change: 'changed', fields: [{ name: 'label', from: 'new', to: 'ca' }] },
  ]
  t.is(shown({ changes }).match(/^ +certificate +0x/gm)?.length, changes.length)
})

test('a backup that loosens a protection is not called the same', (t) => {
  const text = shown({ access: [{ kind: 'policy', name: 'mtls-trust-anchor', to: 1 }] })
  t.regex(text, /trust anchor 1 is trusted again/)
  t.notRegex(text, /are the same/)
})
