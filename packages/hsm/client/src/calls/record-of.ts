import { handleText } from '@hsmlab/domain'
import type { CallKind, CallStep, NewRefusal, RecordedCall } from '@hsmlab/operator-api'
import { reasonOf, type Rejection } from '@hsmlab/pkcs11'
import type { CallNotes } from './call-notes.ts'
import { type EndedCall, mechanismOf, stepsOf } from './call-steps.ts'

const micros = (value: number): string => `${Math.round(value).toLocaleString('en')} µs`

const timeAt = (steps: ReadonlyArray<CallStep>, isCounted: (step: CallStep) => boolean): number =>
  steps.filter(isCounted).reduce((sum, { fromMicros, toMicros }) => sum + toMicros - fromMicros, 0)

/** Summarizes in one or two sentences where the call spent its time. */
const summaryOf = (
  { refusal, notes: { attempts = [] } }: EndedCall,
  kind: CallKind,
  steps: ReadonlyArray<CallStep>,
  samples: number,
): string => {
  const atHsm = timeAt(steps, ({ place, failure }) => place === 'hsm' && failure === undefined)
  if (kind === 'usual') {
    if (atHsm === 0) return 'No time passed in the HSM.'
    const share = Math.round((100 * atHsm) / (steps.at(-1)?.toMicros ?? 1))
    const among = samples === 1 ? '' : ` Of the last ${samples} sampled calls, half were faster.`
    return `${share} % of the time is the HSM at work.${among}`
  }
  if (refusal !== undefined) return reasonOf({ ...refusal, message: refusal.login?.cause ?? refusal.message })
  const lost = timeAt(steps, ({ failure }) => failure !== undefined)
  const failed = attempts.filter(({ failure }) => failure !== undefined).map(({ hsmId }) => hsmId)
  return `${[...new Set(failed)].join(', ')} did not do it, which took ${micros(lost)}. Another HSM was asked, and the program saw no error.`
}

const callerOf = ({ subject, refused }: CallNotes, refusal: Rejection | undefined): string | undefined =>
  refusal?.login?.caller ?? subject?.username ?? refused?.caller

/** Converts a call for display. `samples` is the number of calls that it represents. */
export const recordOf = (call: EndedCall, kind: CallKind, samples = 1): RecordedCall => {
  const { id, notes, atMicros, refusal } = call
  const { name, subject } = notes
  const steps = stepsOf(call)
  const mechanism = subject && mechanismOf(subject)
  const username = callerOf(notes, refusal)
  return {
    id,
    kind,
    name: name ?? subject?.operation ?? '',
    atMicros: Math.round(atMicros),
    micros: steps.at(-1)?.toMicros ?? 0,
    summary: summaryOf(call, kind, steps, samples),
    steps,
    ...(subject !== undefined && { program: subject.program }),
    ...(username !== undefined && { username }),
    ...(mechanism !== undefined && { mechanism }),
    ...(subject !== undefined && subject.keyHandle !== 0 && { keyHandle: subject.keyHandle }),
    ...(refusal !== undefined && { code: refusal._tag }),
  }
}

/** The prefix of the call names of `cloudhsm-cli`. */
export const CLI_CALL = 'cloudhsm-cli '

/** A refused call as `hsmlab why` shows it. */
export const refusalOf = (notes: CallNotes, refusal: Rejection): NewRefusal => {
  const { name = '', subject, refused, faults } = notes
  const { _tag, message, cure, component, login } = refusal
  return {
    client: name.startsWith(CLI_CALL) ? 'cloudhsm-cli' : 'PKCS#11',
    call: name.replace(CLI_CALL, ''),
    code: _tag,
    cause: login?.cause ?? message,
    cure,
    component,
    faults,
    ...refused,
    caller: callerOf(notes, refusal),
    resource: subject === undefined || subject.keyHandle === 0 ? undefined : `key ${handleText(subject.keyHandle)}`,
  }
}
