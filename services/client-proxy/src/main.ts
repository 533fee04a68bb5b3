import { runService } from '@hsmlab/adapter-node/service'
import { clientProxy } from '@hsmlab/instance/services/client-proxy'
import { startService } from '@hsmlab/instance/start-service'

export const exitCode = runService('client-proxy', () => startService(clientProxy, process.env))
