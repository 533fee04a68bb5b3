import test from 'ava'
import { readyMadeCluster, runningOn } from '../support/instance.ts'
import { runCli } from '../support/run-cli.ts'

const user1 = { as: ['crypto-user', 'user1:password1'] } as const
const SOURCE = 'cluster-aaaaaaaaaaa'
const between = ['--source-cluster-id', SOURCE, '--destination-cluster-id', 'cluster-bbbbbbbbbbb']

test('only a key that all HSMs of its cluster hold is replicated', async (t) => {
  const source = readyMadeCluster()
  const { data } = await runningOn(t, [source, readyMadeCluster('cluster-bbbbbbbbbbb')])
  const aes = ['key', 'generate-symmetric', 'aes', '--label', 'k', '--key-length-bytes', '32']
  await runCli(data, [...aes, '--cluster-id', SOURCE], user1)
  for (const [handle, key] of source.keys) source.keys.set(handle, { ...key, coverage: 'inconsistent', holders: 2 })
  const lines = [
    `login --username user1 --role crypto-user --password password1 --cluster-id ${SOURCE}`,
    'login --username user1 --role crypto-user --password password1 --cluster-id cluster-bbbbbbbbbbb',
    `key replicate --filter attr.label=k ${between.join(' ')}`,
  ]
  const { output } = await runCli(data, ['interactive'], { typed: lines.join('\n') })
  t.regex(output, /"data": "The selected key is not synchronized throughout the cluster"/)
})

test('without credentials for the destination a single command does nothing', async (t) => {
  const { data } = await runningOn(t, [readyMadeCluster(), readyMadeCluster('cluster-bbbbbbbbbbb')])
  const refused = await runCli(data, ['key', 'replicate', '--filter', 'attr.label=k', ...between], user1)
  t.is(refused.code, 1)
  t.regex(String(refused.data), /^This command needs a login on the destination cluster: set DESTINATION_CLOUDHSM_ROLE/)
})
