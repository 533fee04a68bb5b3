import { execFileSync } from 'node:child_process'
import { startCluster } from 'hsmlab/testing'

const cluster = await startCluster()
Object.assign(process.env, cluster.environment)
execFileSync(process.env.PROBE)
await cluster.stop()
