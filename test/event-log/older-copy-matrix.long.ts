import test from 'ava'
import { type Case, MOMENTS, olderCopyMatrix, SERVICE_LOGS, ZONE_FOLDER } from './older-copy-matrix.ts'

olderCopyMatrix(test, [
  ...MOMENTS.map((from): Case => ({ folders: 'whole', from })),
  ...[...SERVICE_LOGS, ZONE_FOLDER].flatMap((folder) =>
    (['stopped', 'running', 'nowhere'] as const).map((from): Case => ({ folders: [folder], from })),
  ),
  { folders: ['s3'], from: 'stopped', keepsFiles: true },
])
