import { runService } from '@hsmlab/adapter-node/service'
import { startService } from '../runtime/start-service.ts'
import { auditSink } from '../services/audit-sink.ts'

export const exitCode = runService('audit-sink', () => startService(auditSink, process.env))
