import { runService } from '@hsmlab/adapter-node/service'
import { startService } from '../runtime/start-service.ts'
import { hsmNode } from '../services/hsm-node.ts'

export const exitCode = runService('hsm-node', () => startService(hsmNode, process.env))
