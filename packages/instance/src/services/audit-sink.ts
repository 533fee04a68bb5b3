import * as E from 'fp-ts/lib/Either.js'
import {
  auditHandlers,
  auditMetrics,
  describeAuditSinkFailure,
  localAuditReader,
  openAuditSink,
} from '@hsmlab/audit-sink'
import { fromBase64 } from '@hsmlab/base'
import { faultyService } from '@hsmlab/faults'
import { AUDIT_METHODS, AUDIT_READER_METHODS, AuditSinkKeys, type Observation } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import type { StartFailure } from '../start-failure.ts'
import { anyHsm } from './any-subject.ts'
import { type OpenService, operatorServer, readOwnKeys, serverOf, type ServiceHost } from './open-service.ts'
import { answeringRegion } from './service-calls.ts'
import type { Service } from './service.ts'

const PERIOD_MILLIS = 500
/** A reader waits no longer than this for records that HSMs have not published yet. */
const FLUSH_MILLIS_MAX = 2000

const open = async (host: ServiceHost): Promise<E.Either<StartFailure, OpenService>> => {
  const keys = readOwnKeys(host, AuditSinkKeys)
  if (E.isLeft(keys)) return keys
  const answering = answeringRegion(host, 'audit-sink')
  if (E.isLeft(answering)) return answering
  const { env, paths, logs, isLogToMake } = host
  const faulty = faultyService('audit', env)
  faulty.set(host.faults)
  const { disk, replacement } = logs.storageIn(paths.audit)
  const sink = await openAuditSink(
    { ...env, ...faulty.ports, disk: faulty.disk(disk) },
    {
      logMacKey: fromBase64(keys.right.logMacKey),
      controllerKey: fromBase64(keys.right.controllerSigningKey),
      create: isLogToMake('audit'),
      periodMillis: PERIOD_MILLIS,
      replacement,
    },
  )
  if (E.isLeft(sink)) return E.left({ ...sink.left, message: describeAuditSinkFailure(sink.left) })
  // The sink's own timers wait while it is paused.
  const flush = async (): Promise<void> => {
    if (!faulty.gate.isClosed()) await inTime(env.clock, FLUSH_MILLIS_MAX, sink.right.flush())
  }
  const auditReader = localAuditReader({ ...sink.right, flush })
  const audit = auditHandlers(sink.right, auditReader)
  const facts = (): Partial<Observation> => ({
    failingLogs: sink.right.isStopped() ? ['audit'] : [],
    ...(sink.right.isDiskFull() && { isDiskFull: true }),
    auditPositions: Object.fromEntries([...sink.right.state.logs].map(([hsmId, { length }]) => [hsmId, length])),
  })
  return E.right({
    apis: { audit },
    vantage: { ...faulty, facts },
    auditReader,
    setFaults: faulty.set,
    release: faulty.release,
    metrics: () => auditMetrics(sink.right),
    forOperator: operatorServer(AUDIT_METHODS, audit),
    answerRegion: answering.right(() => serverOf(AUDIT_READER_METHODS, audit)),
    close: async () => {
      // The audit log of a stopped instance has readers too.
      if (host.isDiscarding?.() !== true) await flush()
      await sink.right.close()
    },
  })
}

/** The audit sink consumes all published events, and stores the audit records of all HSMs. */
export const auditSink: Service = {
  name: 'audit-sink',
  place: 'audit',
  keyFile: 'audit-sink',
  secrets: ['logMacKey', 'callKey'],
  knows: ({ signingKeyOf, callKeyOf }) => ({
    controllerSigningKey: signingKeyOf('controller'),
    regionCallKey: callKeyOf('region'),
  }),
  logFolders: ['audit'],
  rights: {
    receives: [subjects.calls('audit-sink')],
    sends: [subjects.memberships, subjects.logRecords(anyHsm), subjects.auditHead(anyHsm)],
    follows: true,
  },
  open,
  remoteApis: ({ api }) => ({ audit: api(AUDIT_METHODS, 'all') }),
}
