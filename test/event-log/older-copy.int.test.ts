import test from 'ava'
import { olderCopyMatrix } from './older-copy-matrix.ts'

// `older-copy-matrix.long.ts` has all cases.
olderCopyMatrix(test, [{ folders: ['kms', 's3', 'key-uses'], from: 'running', keepsFiles: true }])
