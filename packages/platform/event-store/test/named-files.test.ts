import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { filesInUse } from '../src/files-in-use.ts'
import { checkFiles, type FileState, stateAfter } from '../src/named-file.ts'
import { removeUnfinished } from '../src/remove-unfinished.ts'
import { gate } from './faulty-disk.ts'

test('a dropped file is removed when its last reader is done, and other files stay', (t) => {
  const removed: string[] = []
  const files = filesInUse({ remove: async (ids) => void removed.push(...ids) })
  files.hold(['read', 'kept'])
  files.hold(['read'])
  files.drop(['read', 'unread'])
  files.release(['read', 'kept'])
  t.deepEqual(removed, ['unread'])
  files.release(['read'])
  t.deepEqual(removed, ['unread', 'read'])
})

test('the wait for removals includes an earlier, slower one', async (t) => {
  const { opened, release } = gate()
  const files = filesInUse({ remove: async (ids) => ([...ids].includes('slow') ? opened : undefined) })
  files.drop(['slow'])
  files.drop(['fast'])
  t.is(
    await Promise.race([
      files.settled(),
      virtualClock()
        .advance(0)
        .then(() => 'waiting'),
    ]),
    'waiting',
  )
  release()
  await files.settled()
})

const named = (id: string, state: FileState, ...keys: ReadonlyArray<string>) => ({
  id,
  holders: keys.map((key) => ({ key })),
  check: async () => state,
})

test('a check names each holder of a defective file, except holders that were deleted meanwhile', async (t) => {
  const kept = [named('1', 'sound', 'a'), named('2', 'unchecked', 'b'), named('3', 'damaged', 'c', 'd')]
  const checked = await checkFiles(
    [...kept, named('4', 'missing', 'e')],
    async () => kept,
    async () => true,
  )
  t.deepEqual(checked, { files: 4, unchecked: 1, flaws: ['c', 'd'].map((key) => ({ key, file: '3', is: 'damaged' })) })
  t.deepEqual(
    await checkFiles(
      kept,
      async () => kept,
      async (done) => done < 2,
    ),
    { files: 3, unchecked: 1, flaws: [] },
  )
})

test('a file that the system refuses to read is neither missing nor damaged', (t) => {
  t.deepEqual(
    ['StoreMissing', 'StoreDamaged', 'StoreUnavailable'].map((_tag) => stateAfter({ _tag })),
    ['missing', 'damaged', 'unreadable'],
  )
})

test('the removal of unfinished files is logged if it removes any, or fails', async (t) => {
  const logger = memoryLogger()
  for (const result of [E.right(0), E.right(1), E.left({ _tag: 'StoreFull' } as const)])
    await removeUnfinished({ logger, files: { removeUnnamed: async () => result } }, 's3', () => true)
  t.deepEqual(
    logger.lines.map(({ level, fields }) => [level, fields]),
    [
      ['info', { files: 1 }],
      ['error', { why: 'StoreFull' }],
    ],
  )
})
