import { SH, spawnSync } from '@hsmlab/ports/programs'
import { startCluster } from '@hsmlab/testing'

const cluster = await startCluster()
Object.assign(process.env, cluster.environment)
spawnSync(SH, [process.env.PROBE])
await cluster.stop()
