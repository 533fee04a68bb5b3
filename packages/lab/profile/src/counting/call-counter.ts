import { type CallCounts, isCliCall, isFailure, programName } from '@hsmlab/operator-api'
import type { CallDetails, CallingProcess, Clock, Extension, Leniency, RequestQuota, WatchedCall } from '@hsmlab/ports'
import { kindOf } from './call-kind.ts'
import { addSetupStep, SETUP_CALLS, type SetupStep } from './missing-waits.ts'
import { programUsages } from './program-usage.ts'
import { quotaPeaks } from './quota-peaks.ts'
import { type Failure, retryTracker } from './retry-series.ts'
import { timeline } from './timeline.ts'

/** Further error codes of a call count only as failures. */
const ERROR_CODES_MAX = 8
/** PKCS#11 calls are compared by name only. Other errors than these, such as an invalid signature, can be results for different items. */
const RETRIED_CODES: ReadonlyArray<string> = ['CKR_DEVICE_ERROR', 'CKR_FUNCTION_FAILED', 'CKR_GENERAL_ERROR']

type CallTotals = {
  name: string
  count: number
  failed: number
  micros: number
  microsMax: number
  errors: Map<string, number>
}

/** The counts of one profile in one service. Each call takes constant time, and memory does not grow with the number of calls. */
export interface CallCounter {
  /** Returns the function that ends the call. */
  readonly begin: (name: string, isStruck: boolean, details: CallDetails) => WatchedCall['end']
  readonly disconnected: (process: CallingProcess) => void
  readonly countQuota: (quota: RequestQuota) => void
  readonly countDifference: (name: Leniency | Extension) => void
  /** Call this before a reset closes the connections. The calls that follow belong to another test. */
  readonly reset: () => void
  readonly finish: () => CallCounts
}

const countEnd = (named: CallTotals, micros: number, code: string | undefined): void => {
  named.micros += micros
  named.microsMax = Math.max(named.microsMax, micros)
  if (code === undefined) return
  named.failed += 1
  const { errors } = named
  if (errors.has(code) || errors.size < ERROR_CODES_MAX) errors.set(code, (errors.get(code) ?? 0) + 1)
}

export const callCounter = ({ wallMicros }: Pick<Clock, 'wallMicros'>): CallCounter => {
  const calls = new Map<string, CallTotals>()
  const leniencies = new Map<string, CallCounts['leniencies'][number]>()
  const [programs, retries, quotas, overTime] = [programUsages(), retryTracker(), quotaPeaks(), timeline()]
  const setupSteps: SetupStep[] = []
  /** A call can end after its process has disconnected. */
  const gone = new WeakSet<CallingProcess>()

  const trackRetry = (
    call: Omit<Failure, 'code' | 'program' | 'callers'>,
    code: string | undefined,
    isStruck: boolean,
    details: CallDetails,
  ): void => {
    const program = details.process && programs.identityOf(details.process)
    const key = `${call.name} ${(program && programName(program)) ?? details.fingerprint?.()}`
    if (code === undefined) return retries.succeeded(key)
    if (program !== undefined && !isStruck && !RETRIED_CODES.includes(code)) return
    const callers = (): number => (program === undefined ? 1 : Math.max(1, programs.sessionsOf(programName(program))))
    retries.failed(key, { ...call, code, program, callers })
  }

  const noteSuccess = (name: string): void => {
    const kind = SETUP_CALLS.get(name)
    if (kind !== undefined) addSetupStep(setupSteps, { kind, atMicros: wallMicros() })
  }

  return {
    begin: (name, isStruck, details) => {
      // The calls of `cloudhsm-cli` are not counted.
      if (isCliCall(name)) return (error) => (error === undefined ? noteSuccess(name) : undefined)
      const { process: caller, isLaterPart = false, fingerprint } = details
      const named = calls.get(name) ?? { name, count: 0, failed: 0, micros: 0, microsMax: 0, errors: new Map() }
      calls.set(name, named)
      named.count += 1
      const [kind, atMicros] = [kindOf(name, isLaterPart), wallMicros()]
      // The arguments of a PKCS#11 call are valid only until it ends.
      const search = kind === 'searches' ? fingerprint?.() : undefined
      if (caller !== undefined && !gone.has(caller)) programs.begin(caller, name)
      return (error) => {
        const micros = Math.max(0, wallMicros() - atMicros)
        countEnd(named, micros, error?.code)
        if (error === undefined) noteSuccess(name)
        if (caller !== undefined && !gone.has(caller)) programs.add(caller, name, kind, error === undefined, search)
        overTime.add(
          atMicros + micros,
          error !== undefined && isFailure({ call: name, code: error.code }) ? 'failed' : kind,
          programs.held,
        )
        if (error !== undefined || (named.failed > 0 && retries.isAny()))
          trackRetry({ name, atMicros, micros }, error?.code, isStruck, details)
      }
    },
    disconnected: (caller) => {
      gone.add(caller)
      programs.remove(caller)
    },
    countQuota: (quota) => quotas.add(quota, wallMicros()),
    reset: () => {
      for (const caller of programs.reset()) gone.add(caller)
      retries.endAll()
      addSetupStep(setupSteps, { kind: 'wait', atMicros: wallMicros() })
    },
    countDifference: (name) => {
      const { count = 0, atMicros = wallMicros() } = leniencies.get(name) ?? {}
      leniencies.set(name, { name, count: count + 1, atMicros })
    },
    finish: () => ({
      calls: [...calls.values()].map((named) => ({ ...named, errors: Object.fromEntries(named.errors) })),
      programs: programs.finish(),
      retries: retries.finish(),
      quotas: quotas.finish(),
      leniencies: [...leniencies.values()],
      setupSteps,
      ...overTime.finish(),
    }),
  }
}
