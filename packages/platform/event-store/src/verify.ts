import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { LogDamaged, LogDefect } from './failure.ts'
import { type Head, hashRecord, isWellFormed, type LogRecord, macOf, positionOf, previousHashOf } from './record.ts'
import { type HasSha256, type Mac } from './seal.ts'

/** The position at which verification starts. Without a hash, the first record's previous hash is trusted, because its MAC covers it. */
export type Start = Readonly<{ revision: number; hash?: Uint8Array }>

const NO_HASH = new Uint8Array(0)

/** Verifies a log record by record. Do not use it after it has reported a defect. */
export interface RecordVerifier {
  readonly check: (record: LogRecord) => LogDefect | undefined
  readonly revision: () => number
  /** The head after the last verified record. After a start without a hash, its hash is empty until the first record. */
  readonly head: () => Head
}

/** Without `mac`, as for an auditor who has no key, only the hash chain is verified. */
export const recordVerifier = (env: HasSha256, mac: Mac | undefined, start: Start): RecordVerifier => {
  let { revision, hash } = start
  return {
    check: (record) => {
      if (!isWellFormed(record)) return 'malformed'
      if (positionOf(record) !== revision) return 'chain'
      if (hash !== undefined && !equalBytes(previousHashOf(record), hash)) return 'chain'
      const next = hashRecord(env, record)
      if (mac !== undefined && !equalBytes(macOf(record), mac(next))) return 'mac'
      hash = next
      revision += 1
      return undefined
    },
    revision: () => revision,
    head: () => ({ revision, hash: hash ?? NO_HASH }),
  }
}

/** Checks that `records` follow `head` without a gap, and returns the new head. */
export const verifyRecords = (
  env: HasSha256,
  head: Head,
  records: Iterable<LogRecord>,
  mac?: Mac,
): E.Either<LogDamaged, Head> => {
  const verifier = recordVerifier(env, mac, head)
  for (const record of records) {
    const what = verifier.check(record)
    if (what !== undefined) return E.left({ _tag: 'LogDamaged', position: verifier.revision(), what })
  }
  return E.right(verifier.head())
}
