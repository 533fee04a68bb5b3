import test from 'ava'
import { repairMatrix } from './repair-matrix.ts'

// `repair-matrix.long.ts` has all cases.
repairMatrix(test, [
  { file: 'oldest table', harm: 'truncate', seed: '1' },
  { file: 'CURRENT', harm: 'remove', seed: '1' },
  { file: 'write-ahead log', harm: 'zero a range', losesHead: true, seed: '1' },
])
