import type { Metric } from '@hsmlab/ports'
import type { AuditSink } from '../audit-sink.ts'
import type { FollowedLog } from '../state.ts'

/** The progress of the audit sink for each HSM, and the irregularities that it found. */
export const auditMetrics = (sink: Pick<AuditSink, 'state' | 'gaps' | 'dropped'>): ReadonlyArray<Metric> => {
  const logs = [...sink.state.logs.values()]
  const ofEach = (name: string, help: string, valueOf: (log: FollowedLog) => number): Metric => ({
    name,
    help,
    type: 'gauge',
    samples: logs.map((log) => ({ labels: { hsm_id: log.hsmId }, value: valueOf(log) })),
  })
  const counter = (name: string, help: string, value: number): Metric => ({
    name,
    help,
    type: 'counter',
    samples: [{ labels: {}, value }],
  })
  return [
    ofEach(
      'hsmlab_audit_log_records',
      "Records of the HSM's log that the audit sink has read.",
      ({ length }) => length,
    ),
    ofEach('hsmlab_audit_events', 'Audit events of the HSM that the audit sink keeps.', ({ head }) => head.length),
    ofEach(
      'hsmlab_audit_signed_events',
      'Audit events that are covered by a signature of the HSM.',
      ({ signed }) => signed?.head.length ?? 0,
    ),
    ofEach('hsmlab_audit_forked', '1 if the HSM has changed its history.', ({ forkedAt }) =>
      forkedAt === undefined ? 0 : 1,
    ),
    counter('hsmlab_audit_gaps_total', 'Gaps in the feed, which the audit sink filled from the HSM.', sink.gaps()),
    counter('hsmlab_audit_dropped_total', 'Messages without a valid signature of an HSM.', sink.dropped()),
  ]
}
