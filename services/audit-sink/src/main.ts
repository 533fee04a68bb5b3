import { runService } from '@hsmlab/adapter-node/service'
import { auditSink } from '@hsmlab/instance/services/audit-sink'
import { startService } from '@hsmlab/instance/start-service'

export const exitCode = runService('audit-sink', () => startService(auditSink, process.env))
