import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/** A time that `Date` can format. */
const Micros = t.refinement(t.number, (micros) => micros >= 0 && micros <= Number.MAX_SAFE_INTEGER)

/** The history that resets have discarded. All of it lies between `fromMicros` and `toMicros`. */
export const Resets = struct(
  { count: t.number, fromMicros: Micros, toMicros: Micros },
  {
    /** The number of instances that `hsmlab run` has started for parallel workers, and removed again. */
    furtherInstances: t.number,
    /** The number of discarded periods whose findings are not all known, and the reason for the last one. */
    unevaluated: t.strict({ count: t.number, why: t.string }),
  },
)
export type Resets = t.TypeOf<typeof Resets>

/** A finding that held just before a reset. `tests` are the first few tests after which it held. */
const DiscardedFinding = struct(
  {
    rule: t.string,
    severity: t.keyof({ high: null, medium: null, low: null }),
    subject: struct({ kind: t.string, id: t.string, name: t.string }, { clusterId: t.string }),
    message: t.string,
    who: t.string,
    evidence: t.readonlyArray(t.string),
    fix: t.string,
    tests: t.readonlyArray(t.string),
  },
  {
    /** Set if the finding also held for another subject with this name. */
    hasNamesakes: t.literal(true),
    /** Set if the entry stands for findings whose details were not kept. Each is a name, followed by the ids of its first two subjects. */
    subjects: t.readonlyArray(t.readonlyArray(t.string)),
  },
)
export type DiscardedFinding = t.TypeOf<typeof DiscardedFinding>

/** The file that outlasts the resets of a data folder. Its size is bounded. The period of `resets` is on the machine's clock. */
export const ResetRecord = struct(
  {
    resets: Resets,
    findings: t.readonlyArray(DiscardedFinding),
    /** The last discarded use of each key that outlasts a reset, in the Region's time. */
    uses: t.record(t.string, t.strict({ atMicros: Micros, operation: t.string })),
    /** For each provable log, the size of its smallest signed checkpoint that a reset has discarded. */
    signedSizes: t.record(t.string, t.number),
  },
  /** Set if `uses` has reached its limit. */
  { lacksUses: t.literal(true) },
)
export type ResetRecord = t.TypeOf<typeof ResetRecord>

export const RESET_RECORD_METHODS = {
  /** `record` is missing if no history was ever discarded. */
  resetRecord: { params: t.strict({}), result: t.exact(t.partial({ record: ResetRecord })) },
  /** Adds the findings of another running instance, which was started at `sinceMicros` and is about to be removed. */
  recordInstance: { params: t.strict({ dataDirectory: t.string, sinceMicros: Micros }), result: t.strict({}) },
} as const
