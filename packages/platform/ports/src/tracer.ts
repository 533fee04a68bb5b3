import type { LogFields } from './logger.ts'

/** The position of a step in a trace: trace-id and parent-id of W3C Trace Context, in hexadecimal. */
export type TraceContext = Readonly<{ traceId: string; spanId: string }>

export type Step = Readonly<{
  /** The name of the PKCS#11 function or operation. */
  name: string
  fields?: LogFields
  /** The parent step, if it is in another process. Defaults to the current step. */
  from?: TraceContext | undefined
}>

/** A finished step that was timed elsewhere. Times are fractional microseconds of Unix time. */
export type PastStep = Omit<Step, 'from'> &
  Readonly<{ from: TraceContext; fromMicros: number; toMicros: number; failure?: string | undefined }>

/** Formats the trace ID as an AWS request ID. */
export const requestIdOf = ({ traceId }: TraceContext): string =>
  [
    [0, 8],
    [8, 12],
    [12, 16],
    [16, 20],
    [20, 32],
  ]
    .map(([from, to]) => traceId.slice(from, to))
    .join('-')

/** Records the steps of a call and their durations. */
export interface Tracer {
  /** Runs a step. `failureOf` extracts the error name from a result. A step that throws or rejects always counts as failed. */
  readonly run: <A>(step: Step, run: () => A, failureOf?: (result: Awaited<A>) => string | undefined) => A
  /** Adds a step to a trace afterwards. */
  readonly add: (step: PastStep) => void
  /** The step that is currently running. */
  readonly current: () => TraceContext | undefined
}

/** Without a tracer, tracing is off and costs nothing. */
export type MayTrace = Readonly<{ tracer?: Tracer | undefined }>
