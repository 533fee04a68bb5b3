import * as E from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AuditSink } from '@hsmlab/audit-sink'
import { describeReadFailure } from '@hsmlab/event-store'
import type { AuditHandle } from './parts.ts'

/** The audit sink of this process. */
export const localAudit = (sink: AuditSink): AuditHandle => ({
  read: async (range, visit) => {
    const runs: Array<ReadonlyArray<ChainedAuditRecord>> = []
    const read = await sink.read(range, (records) => void runs.push(records))
    if (E.isLeft(read)) return E.left({ code: read.left._tag, message: describeReadFailure(read.left) })
    for (const records of runs) if (!(await visit(records))) break
    return E.right(undefined)
  },
  streams: async () => E.right(sink.streams()),
  onRecords: sink.onRecords,
  signedHeads: async ({ fresh = false }) => {
    if (fresh) await sink.refresh()
    const forked = [...sink.state.logs.values()].flatMap(({ hsmId, forkedAt }) => (forkedAt === undefined ? [] : hsmId))
    return E.right({ heads: sink.signedHeads(), forked })
  },
  repairs: async () => E.right({ repairs: sink.repairs(), lost: sink.lost() }),
})
