import type { ExecutionContext } from 'ava'
import { activeCluster, type Bench } from '../support/bench.ts'
import { ADMIN, type Arguments } from '../support/instance.ts'

export const ZONES: Arguments = ['us-east-1a', 'us-east-1b', 'us-east-1c']
export const CREATE_USER1: Arguments = [
  'user',
  'create',
  '--username',
  'user1',
  '--role',
  'crypto-user',
  '--password',
  'password1',
]

export const hsm1Cluster = async (t: ExecutionContext, bench: Bench): Promise<string> => {
  const clusterId = await activeCluster(bench, 'hsm1.medium', ZONES)
  const created = await bench.cloudhsmCli(ADMIN, ...CREATE_USER1)
  t.is(created.status, 0, created.text)
  return clusterId
}
