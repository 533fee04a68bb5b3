import test from 'ava'
import { DAMAGES } from './damage-oracle.ts'
import { type Case, repairMatrix } from './repair-matrix.ts'

repairMatrix(
  test,
  DAMAGES.flatMap((each): ReadonlyArray<Case> => [
    each,
    ...(each.file === 'write-ahead log' ? [{ ...each, losesHead: true }] : []),
    ...(each.file === 'oldest table' ? [{ ...each, hasSnapshots: true }] : []),
  ]),
)
