import * as E from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { describeReadFailure } from '@hsmlab/event-store'
import type { AuditRange, AuditReader } from '@hsmlab/operator-api'
import type { AuditSink } from '../audit-sink.ts'

type ReadableSink = Pick<AuditSink, 'flush' | 'read' | 'streams'>

const isStored = (sink: ReadableSink, { hsmId, to = Infinity }: AuditRange): boolean =>
  sink.streams().some((stream) => stream.hsmId === hsmId && to <= stream.records)

/** Reads the audit log of a sink in this process. HSMs publish their records in batches, so each read fetches the newest ones first. */
export const localAuditReader = (sink: ReadableSink): AuditReader => ({
  read: async (range, visit) => {
    if (!isStored(sink, range)) await sink.flush()
    const runs: Array<ReadonlyArray<ChainedAuditRecord>> = []
    const read = await sink.read(range, (records) => void runs.push(records))
    if (E.isLeft(read))
      return E.left({ code: read.left._tag, message: describeReadFailure(read.left, 'the audit sink') })
    for (const records of runs) if (!(await visit(records))) break
    return E.right(undefined)
  },
  streams: async () => {
    await sink.flush()
    return E.right(sink.streams())
  },
})
