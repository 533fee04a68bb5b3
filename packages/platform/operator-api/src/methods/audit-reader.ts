import type { Either } from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AuditRange } from './control-methods.ts'
import type { LocalError } from '../wire/messages.ts'
import type { AuditStream } from './service-methods.ts'

/** Reads the audit log, for CloudWatch Logs in the region. */
export interface AuditReader {
  readonly read: (
    range: AuditRange,
    visit: (records: ReadonlyArray<ChainedAuditRecord>) => Promise<boolean>,
  ) => Promise<Either<LocalError, void>>
  readonly streams: () => Promise<Either<LocalError, ReadonlyArray<AuditStream>>>
}
