import { runService } from '@hsmlab/adapter-node/service'
import { hsmNode } from '@hsmlab/product/services/hsm-node'
import { startService } from '@hsmlab/product/services/start-service'

process.exitCode = await runService('hsm-node', () => startService(hsmNode, process.env))
