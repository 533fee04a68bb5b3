import { runService } from '@hsmlab/adapter-node/service'
import { auditSink } from '@hsmlab/product/services/audit-sink'
import { startService } from '@hsmlab/product/services/start-service'

export const exitCode = runService('audit-sink', () => startService(auditSink, process.env))
