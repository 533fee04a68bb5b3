import { runService } from '@hsmlab/adapter-node/service'
import { clientProxy } from '@hsmlab/instance/services/client-proxy'
import { startService } from '@hsmlab/instance/services/start-service'

export const exitCode = runService('client-proxy', () => startService(clientProxy, process.env))
