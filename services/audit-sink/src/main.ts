import { runService } from '@hsmlab/adapter-node/service'
import { auditSink } from '@hsmlab/product/services/audit-sink'
import { startPart } from '@hsmlab/product/services/start-service'

process.exitCode = await runService('audit-sink', () => startPart(auditSink, process.env))
