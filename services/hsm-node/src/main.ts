import { runService } from '@hsmlab/adapter-node/service'
import { hsmNode } from '@hsmlab/instance/services/hsm-node'
import { startService } from '@hsmlab/instance/start-service'

export const exitCode = runService('hsm-node', () => startService(hsmNode, process.env))
