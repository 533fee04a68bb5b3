import test from 'ava'
import { repairMatrix } from './repair-matrix.ts'

// `repair-matrix.long.ts` has all cases.
repairMatrix(test, [
  { file: 'oldest table', harm: 'truncate' },
  { file: 'CURRENT', harm: 'remove' },
  { file: 'write-ahead log', harm: 'zero a range', losesHead: true },
])
