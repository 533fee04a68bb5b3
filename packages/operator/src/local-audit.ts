import * as E from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AuditSink } from '@hsmlab/audit-sink'
import { describeReadFailure } from '@hsmlab/event-store'
import type { AuditReader } from './services.ts'

/** Reads the audit log of a sink in this process. */
export const localAuditReader = (sink: AuditSink): AuditReader => ({
  read: async (range, visit) => {
    const runs: Array<ReadonlyArray<ChainedAuditRecord>> = []
    const read = await sink.read(range, (records) => void runs.push(records))
    if (E.isLeft(read)) return E.left({ code: read.left._tag, message: describeReadFailure(read.left) })
    for (const records of runs) if (!(await visit(records))) break
    return E.right(undefined)
  },
  streams: async () => E.right(sink.streams()),
})
