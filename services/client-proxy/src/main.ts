import { runService } from '@hsmlab/adapter-node/service'
import { clientProxy } from '@hsmlab/product/services/client-proxy'
import { startService } from '@hsmlab/product/services/start-service'

export const exitCode = runService('client-proxy', () => startService(clientProxy, process.env))
