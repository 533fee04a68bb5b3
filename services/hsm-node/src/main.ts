import { runService } from '@hsmlab/adapter-node/service'
import { hsmNode } from '@hsmlab/product/services/hsm-node'
import { startService } from '@hsmlab/product/services/start-service'

export const exitCode = runService('hsm-node', () => startService(hsmNode, process.env))
