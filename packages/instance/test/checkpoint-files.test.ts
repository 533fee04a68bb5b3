import { chmodSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readResetRecord } from '@hsmlab/adapter-node/local'
import { CHECKPOINT_FOLDER, isResetUnfinished } from '../src/data-folder/checkpoint-stages.ts'
import { isResetState } from '../src/data-folder/data-contents.ts'
import {
  applyRecord,
  applyReset,
  dropCheckpoint,
  prepareRecord,
  prepareReset,
  writeCheckpoint,
  writeRecord,
} from '../src/reset/checkpoint-folder.ts'
import { finishInterruptedReset } from '../src/reset/finish-interrupted-reset.ts'
import { nextRecord } from '../src/reset/next-record.ts'
import { hasSameFiles } from '../src/reset/same-files.ts'
import { mirrorOf, passesWhile } from '../src/saved-state/mirror.ts'
import { filesIn, folderWith, namedFiles, writeFiles } from './support/folders.ts'
import { right } from './support/results.ts'

const BEFORE = { 'keys/region.json': 'one', 'kms/log/LOG': 'two' }

for (const [change, now, isSame] of [
  ['no change', BEFORE, true],
  ['new files that a reset keeps', { ...BEFORE, ...namedFiles('hsmlab.log', 'resets.json') }, true],
  ['other content of the same size', { ...BEFORE, 'kms/log/LOG': 'owt' }, false],
  ['an added file', { ...BEFORE, 'kms/log/LOCK': '' }, false],
  ['a removed folder', { 'keys/region.json': 'one' }, false],
  ['a renamed file', { 'keys/region.json': 'one', 'kms/log/LOCK': 'two' }, false],
  ['a file in place of a folder', { 'keys/region.json': 'one', 'kms/log': 'two' }, false],
] as const) {
  test(`a data folder with ${change} ${isSame ? 'equals' : 'differs from'} its checkpoint`, (t) => {
    t.is(hasSameFiles(folderWith(t, now), folderWith(t, BEFORE), isResetState), isSame)
  })
}

const WAITING = { unblock: () => undefined, stopping: new AbortController().signal }

test('a file with other permissions, and a large file with another last byte, differ from their checkpoint', (t) => {
  const root = folderWith(t, BEFORE)
  chmodSync(join(root, 'keys/region.json'), 0o400)
  t.false(hasSameFiles(root, folderWith(t, BEFORE), isResetState))
  const large = (end: string): string => folderWith(t, { 's3/a': end.padStart(70_000) })
  t.false(hasSameFiles(large('1'), large('2'), isResetState))
})

test('a mirror follows each change, and is consistent only after a pass without one', async (t) => {
  const [source, target] = [folderWith(t, BEFORE), folderWith(t)]
  const mirror = mirrorOf(source, target, () => true)
  for (const change of [
    () => writeFiles(source, { empty: '' }),
    () => writeFiles(source, { 'keys/region.json': 'eno' }),
    () => rmSync(join(source, 'kms'), { recursive: true }),
  ]) {
    change()
    t.false(await mirror.pass())
    t.true(await passesWhile(mirror, (passes) => passes < 100))
    t.deepEqual(filesIn(target), filesIn(source))
  }
})

test('a checkpoint whose logs keep changing fails, and leaves no copy', async (t) => {
  const root = folderWith(t, BEFORE)
  t.false(
    await writeCheckpoint(
      root,
      1,
      () => false,
      (passes) => passes < 5,
    ),
  )
  t.deepEqual(filesIn(root), BEFORE)
})

test("a reset restores the checkpoint's files, and keeps its record, the signing key and the user's files", async (t) => {
  const saved = { ...BEFORE, 'audit-log/kms/checkpoint.1': '' }
  const root = folderWith(t, { ...saved, 'resets.json': 'older' })
  t.true(
    await writeCheckpoint(
      root,
      1,
      () => true,
      (passes) => passes < 100,
    ),
  )
  const lasting = namedFiles('keys/audit-log.pem', 'notes.txt', 'hsmlab.log')
  writeFiles(root, {
    ...lasting,
    ...namedFiles(
      'keys/region.json',
      'kms/log/LOCK',
      's3/head',
      'audit-log/keys',
      'audit-log/kms/checkpoint.10',
      'audit-log/kms/checkpoint.9',
    ),
  })
  const record = {
    resets: { count: 1, fromMicros: 1, toMicros: 2 },
    findings: [],
    uses: {},
    signedSizes: { cloudtrail: 3 },
  }
  await prepareReset(root, 1)
  await prepareRecord(root, 1, record)
  t.like(filesIn(root), { 'resets.json': 'older', 's3/head': 's3/head' })
  await applyRecord(root)
  await applyReset(root)
  t.false(isResetUnfinished(root))
  await dropCheckpoint(root)
  t.deepEqual(filesIn(root), {
    ...saved,
    ...lasting,
    'resets.json': JSON.stringify({ ...record, signedSizes: { cloudtrail: 3, kms: 9 } }),
  })
})

for (const [stage, inRoot, staged] of [
  [
    'removed the old files',
    namedFiles('kms/log/LOG', 's3/head'),
    { 'old/keys/region.json': '', 'clearing/keys/region.json': 'one', 'clearing/kms/log/LOG': 'two' },
  ],
  [
    'moved the new files',
    { 'keys/region.json': 'one', 'kms/log/LOG': 'written since' },
    { 'filling/kms/log/LOG': 'two' },
  ],
] as const) {
  test(`a reset that was killed while it ${stage} is completed`, async (t) => {
    const root = folderWith(t, inRoot)
    writeFiles(join(root, CHECKPOINT_FOLDER), staged)
    t.is(await finishInterruptedReset(root), undefined)
    t.deepEqual(filesIn(root), BEFORE)
  })
}

test('the record of resets counts unreadable periods and those of a search as unevaluated', async (t) => {
  const root = folderWith(t)
  for (const period of [{ fromMicros: 5 }, { fromMicros: 3, isSearch: true }, { fromMicros: 7, other: folderWith(t) }])
    await writeRecord(root, right(await nextRecord(root, { ...period, ...WAITING })))
  t.like(right(await readResetRecord(root))?.resets, {
    count: 2,
    furtherInstances: 1,
    fromMicros: 3,
    unevaluated: { count: 3 },
  })
  writeFiles(root, { 'resets.json': '{' })
  t.true(E.isLeft(await nextRecord(root, { ...WAITING, fromMicros: 0 })))
})
