import { ok } from 'node:assert'
import { existsSync } from 'node:fs'
import { KMS } from '@aws-sdk/client-kms'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { startCluster } from '@hsmlab/testing'
import { NODE } from '@hsmlab/ports/programs'
import { run } from '../support/run.ts'

/** A suite under `hsmlab run` whose two workers each leave an extractable key. It then prints the findings of the run's instance. */

const [, , hsmlab = '', cloudhsmCli = ''] = process.argv
const workers = { own: await startCluster(), further: await startCluster() }
for (const [label, cluster] of Object.entries(workers)) {
  await cluster.checkpoint()
  await cluster.beginTest(`test of ${label}`)
  const env = { ...cluster.environment, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: cluster.pin }
  const generate = ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']
  await run(NODE, [cloudhsmCli, ...generate], { env })
  if (label === 'further') await cluster.reset()
  ok(
    existsSync(instancePaths(cluster.environment['HSMLAB_DATA'] ?? '').logsInMemory),
    `the logs of ${label} are in memory`,
  )
  // The CloudTrail event of this call waits for the disk, and the evaluation waits for that event.
  await cluster.inject({ fault: 'disk-slow', place: 'region', millis: 60_000 })
  ok(cluster.endpoint)
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  await new KMS({ endpoint: cluster.endpoint, region: 'us-east-1', credentials }).listKeys()
}
for (const cluster of Object.values(workers)) await cluster.stop()
process.stdout.write((await run(NODE, [hsmlab, 'audit', 'findings', '--json'])).stdout)
