import { runService } from '@hsmlab/adapter-node/service'
import { startService } from '../runtime/start-service.ts'
import { clientProxy } from '../services/client-proxy.ts'

export const exitCode = runService('client-proxy', () => startService(clientProxy, process.env))
