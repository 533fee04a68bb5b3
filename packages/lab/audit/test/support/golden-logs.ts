import { readFileSync } from 'node:fs'
import { FIRST } from './memory-logs.ts'

/** The name of each log, and a golden file of it. */
export const GOLDEN = [
  [FIRST, 'hsm/domain/test/hsm/golden/v1'],
  ...['v1', 'promotion-v1', 'replacement-v1'].map((name) => ['controller', `hsm/domain/test/cluster/golden/${name}`]),
  ...['v1', 'surroundings-v1'].map((name) => ['controller', `hsm/domain/test/network/golden/${name}`]),
  ...['kms', 's3', 'cloudtrail', 'databases', 'cloudwatch'].map((log) => [log, `aws/${log}/test/golden/v1`]),
  ['ebs', 'aws/ec2/test/golden/v1'],
  ['iam', 'aws/identity/test/golden/v1'],
  ['log-groups', 'aws/cloudwatch/test/logs/golden/v1'],
  ['operator', '../services/operator/test/golden/v1'],
  ['key-uses', '../services/client-proxy/test/golden/key-uses-v1'],
]

export const goldenLines = (file: string): ReadonlyArray<string> =>
  readFileSync(new URL(`../../../../${file}.jsonl`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
