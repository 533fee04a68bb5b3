import test from 'ava'
import { fileSystemSpace, spaceFromCounts } from '../../src/system/file-system-space.ts'

const SHARED_FOLDER = { bsize: 2 ** 20, blocks: 1000, bavail: 10, files: 50, ffree: 5 }

test('blocks are counted in units of frsize', (t) => {
  const expected = { freeBytes: 40_960, totalBytes: 4_096_000, freeInodes: 5, totalInodes: 50 }
  t.deepEqual(spaceFromCounts({ ...SHARED_FOLDER, frsize: 4096 }), expected)
})

test('values that a file system does not report are missing, and not zero', (t) => {
  t.deepEqual(spaceFromCounts({ bsize: 4096, frsize: 4096, blocks: 0, bavail: 0, files: 0, ffree: 0 }), {})
  t.deepEqual(fileSystemSpace('/no such folder'), {})
})
