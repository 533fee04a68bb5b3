import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { FailedComponent } from './call-needs.ts'
import { OutageCause } from '../status/diagnosis.ts'
import { EmptySearch } from './empty-searches.ts'
import { isProbe } from './error-kind.ts'
import { causeCounter, type RefusalCause, RefusalCauses } from './refusal-causes.ts'

/** A refused call of a program or to the AWS endpoint, with the reason. It contains no secret. */
export const Refusal = struct(
  {
    /** The time of the latest occurrence, in microseconds of Unix time. */
    atMicros: t.number,
    /** How often the same call was refused for the same cause. */
    count: t.number,
    /** Java programs and OpenSSL count as PKCS#11 clients. */
    client: t.keyof({ 'PKCS#11': null, 'cloudhsm-cli': null, AWS: null }),
    /** `C_Sign`, or `kms:Decrypt`. */
    call: t.string,
    /** The code returned to the program: a PKCS#11 return value, or an AWS error code. */
    code: t.string,
    cause: t.string,
  },
  {
    cure: t.string,
    caller: t.string,
    resource: t.string,
    program: t.string,
    keyLabel: t.string,
    /** The component whose failure has caused the refusal. It is missing if a rule has refused the call. */
    component: FailedComponent,
    /** The faults that could hit the latest occurrence. A service lists those that struck it, and the operator adds the others. */
    faults: t.readonlyArray(t.string),
    /** For a call that could not reach a component: the causes that `hsmlab status` named at that time. */
    outages: t.readonlyArray(t.string),
  },
)
export type Refusal = t.TypeOf<typeof Refusal>

/** A service whose list begins later than the instance's history, at `atMicros`. `text` says where the older refusals are. */
export const RefusalRestart = t.strict({ service: t.string, atMicros: t.number, text: t.string })
export type RefusalRestart = t.TypeOf<typeof RefusalRestart>

/** One AWS call. A service that calls another on the caller's behalf passes the request's id on. */
const AwsRequest = t.strict({ requestId: t.string, operation: t.string })
type AwsRequest = t.TypeOf<typeof AwsRequest>

export const REFUSAL_METHODS = {
  /**
   * The latest refusals, oldest first. `silent` lists the services that did not respond, whose refusals are missing. `outages` are the
   * current outages that keep calls from arriving, so that they leave no refusal. `withSearches` adds `emptySearches`, oldest first.
   * A service gives `sinceMicros`, the start of its list, from which the operator derives `restarts`.
   * With `request`, the list has only the refusal of that call, and is empty if that is unknown.
   */
  refusals: {
    params: t.partial({ withSearches: t.boolean, request: AwsRequest }),
    result: struct(
      { refusals: t.readonlyArray(Refusal), silent: t.readonlyArray(t.string) },
      {
        outages: t.readonlyArray(OutageCause),
        emptySearches: t.readonlyArray(EmptySearch),
        sinceMicros: t.number,
        restarts: t.readonlyArray(RefusalRestart),
      },
    ),
  },
  /**
   * All refusals since the last reset, grouped by cause. With `sinceMicros`, the time at which the caller began to
   * observe the instance, the result includes those before resets, and reports services that have restarted since then.
   */
  refusalCauses: { params: t.partial({ sinceMicros: t.number }), result: RefusalCauses },
} as const
export type RefusalMethods = typeof REFUSAL_METHODS

/** The maximum number of refusals that a service stores. */
const REFUSALS_MAX = 200
/** The maximum number of AWS calls whose refusal can be looked up. */
const REQUESTS_MAX = 2000
/** The maximum length of a text, in characters. Messages can quote a caller's input. */
const TEXT_LENGTH_MAX = 1500

type Optional = 'cure' | 'caller' | 'resource' | 'program' | 'keyLabel' | 'component'
export type NewRefusal = Omit<Refusal, 'atMicros' | 'count' | 'faults' | 'outages' | Optional> &
  Readonly<{ [Name in Optional]?: Refusal[Name] | undefined }> &
  Readonly<{ faults?: ReadonlyArray<string> | undefined; request?: AwsRequest | undefined }>

/** The latest refusals of one service, in memory. */
export interface LatestRefusals {
  readonly sinceMicros?: number
  /** A repeated refusal only increments a count, so that a retrying program does not evict the other entries. */
  readonly add: (refusal: NewRefusal) => void
  /** The oldest first. */
  readonly all: () => ReadonlyArray<Refusal>
  /** `undefined` if the call is forgotten, or if its request made several such calls that were refused for different causes. */
  readonly find?: (request: AwsRequest) => Refusal | undefined
  /** Includes the refusals that `all` has evicted. */
  readonly causes: () => RefusalCauses
}

const shortened = (text: string): string =>
  text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)} …` : text

const causeOf = ({ atMicros, call, code, cause, cure, resource }: Refusal): RefusalCause => ({
  atMicros,
  count: 1,
  calls: [call],
  code,
  cause,
  ...(cure !== undefined && { fix: cure }),
  ...(resource !== undefined && resource !== '' && { resource }),
  ...(isProbe({ call, code }) && { isProbe: true }),
})

const requestKey = ({ requestId, operation }: AwsRequest): string => `${requestId} ${operation}`

/** `now`: microseconds of Unix time. */
export const latestRefusals = (now: () => number): LatestRefusals => {
  const kept = new Map<string, Refusal>()
  const counter = causeCounter()
  const byRequest = new Map<string, Refusal | undefined>()
  const remember = (key: string, refusal: Refusal): void => {
    byRequest.set(key, !byRequest.has(key) || byRequest.get(key)?.cause === refusal.cause ? refusal : undefined)
    const [oldest] = byRequest.keys()
    if (byRequest.size > REQUESTS_MAX && oldest !== undefined) byRequest.delete(oldest)
  }
  return {
    sinceMicros: now(),
    add: ({ faults = [], request, ...refusal }) => {
      const texts = Object.entries(refusal).flatMap(([name, text]) =>
        text === undefined ? [] : [[name, shortened(text)]],
      )
      const key = JSON.stringify(texts)
      const count = (kept.get(key)?.count ?? 0) + 1
      kept.delete(key)
      const added = {
        atMicros: Math.round(now()),
        count,
        ...Object.fromEntries(texts),
        ...(faults.length > 0 && { faults }),
      } as Refusal
      kept.set(key, added)
      counter.add(causeOf(added))
      if (request !== undefined) remember(requestKey(request), added)
      const [oldest] = kept.keys()
      if (kept.size > REFUSALS_MAX && oldest !== undefined) kept.delete(oldest)
    },
    all: () => [...kept.values()],
    find: (request) => byRequest.get(requestKey(request)),
    causes: counter.counted,
  }
}
