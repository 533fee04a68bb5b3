import test from 'ava'
import { DAMAGES } from './damage-oracle.ts'
import { type Case, repairMatrix } from './repair-matrix.ts'

const seed = process.env['HSMLAB_DAMAGE_SEED'] ?? '1'

repairMatrix(
  test,
  DAMAGES.flatMap((each): ReadonlyArray<Case> => [
    { ...each, seed },
    ...(each.file === 'write-ahead log' ? [{ ...each, seed, losesHead: true }] : []),
    ...(each.file === 'oldest table' ? [{ ...each, seed, hasSnapshots: true }] : []),
  ]),
)
