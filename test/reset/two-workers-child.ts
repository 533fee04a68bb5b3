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
}
for (const cluster of Object.values(workers)) await cluster.stop()
process.stdout.write((await run(NODE, [hsmlab, 'audit', 'findings', '--json'])).stdout)
