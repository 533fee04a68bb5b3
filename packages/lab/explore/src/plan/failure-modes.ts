import { CLI_CHANGES, isCliCall, type ProgramCall, STALE_ACTIONS, transientErrorsOf } from '@hsmlab/operator-api'
import { FAILURE_MODES, type FailureMode, type Phase } from '@hsmlab/scenario/engine'

/** Identifies the target of a fault: the `nth` call with this name. Only the calls of a server have a `phase`, and only those of a suite a `test`. */
export type Call = Pick<ProgramCall, 'api' | 'name' | 'nth' | 'hasSession'> &
  Readonly<{
    phase?: Phase
    test?: string
    /** The program stores the result in a file that later runs decrypt, so two copies can race here. */
    fillsFile?: true
    /** A server makes this call after some time, and not for each request. */
    isTimed?: true
  }>

export type RecordedCall = ProgramCall & Call

/** Drops the members that describe one occurrence of a call. */
export const callOf = ({ api, name, nth, phase, test, hasSession, fillsFile, isTimed }: Call): Call => ({
  api,
  name,
  nth,
  ...(phase !== undefined && { phase }),
  ...(test !== undefined && { test }),
  ...(hasSession === true && { hasSession }),
  ...(fillsFile && { fillsFile }),
  ...(isTimed && { isTimed }),
})

/** Equal for the calls that are numbered together. */
export const seriesOf = ({ test, phase, name }: Call): string => `${test} ${phase} ${name}`

/** The parameters of a fault as a scenario step writes them, without the target call. */
type FaultParams = Readonly<{ error?: string; [name: string]: unknown }>
type ByMode = Partial<Record<FailureMode, FaultParams>>

/** Whether the calls fail until the fault is healed. A program may then fail, if it does so cleanly. */
export const isPersistent = (mode: FailureMode): boolean => mode === 'persistent' || mode === 'unavailable'

/** The largest count that a fault accepts. */
export const COUNT_MAX = 1_000_000_000

/** The modes that every call has. `unavailable` differs from `persistent` by its target, which is the whole service. */
const errorModes = (error: FaultParams): ByMode => {
  const lasting = { ...error, times: COUNT_MAX }
  return { error, persistent: lasting, unavailable: lasting }
}

/** The response is held until the program has been killed. */
const CRASH = { after: true, hang: true }

/** A race holds the call before its effect. The copies of a server race only while they start. */
const changeModes = (call: Call, error: FaultParams): ByMode => ({
  ...(hasEffect(call) && { 'lost-answer': { ...error, after: true }, crash: CRASH }),
  ...((hasEffect(call) || call.fillsFile) && call.phase !== 'serving' && { race: { hang: true } }),
})

/** The client library handles these calls without an HSM, so they get no faults. */
const LOCAL = /^C_(?:Finalize|Get(?:Info|Slot|Token|Mechanism|Session)|Digest|FindObjectsFinal)/
const WITHOUT_SESSION = /^C_(?:Initialize|OpenSession|CloseAllSessions)$/
const WITHOUT_LOGIN = /^C_(?:Login|Logout|CloseSession|GenerateRandom)$/
const WITH_HANDLE =
  /^C_(?:(?:Encrypt|Decrypt|Sign|Verify)Init|[GS]etAttributeValue|(?:Copy|Destroy)Object|(?:Wrap|Unwrap|Derive)Key)$/
const CHANGES_KEYS = /^C_(?:SetAttributeValue|(?:Create|Copy|Destroy)Object|(?:Generate|Unwrap|Derive)Key(?:Pair)?)$/
const WITHOUT_EFFECT =
  /:(?:Get|List|Describe|Head|Lookup|Filter|Encrypt|Decrypt|ReEncrypt|Sign|Verify|Generate|Derive|AssumeRole)/

/** Whether a call can change a resource. For other calls, a lost response looks the same as a plain error. */
export const hasEffect = ({ api, name }: Call): boolean =>
  api === 'aws' ? !WITHOUT_EFFECT.test(name) : CHANGES_KEYS.test(name) || CLI_CHANGES.includes(name)

/** The API to which the name of a call belongs. */
export const apiOf = (name: string): Call['api'] => {
  if (isCliCall(name)) return 'cli'
  return name.includes(':') ? 'aws' : 'pkcs11'
}

/** Whether a call removes something. A program cannot clean up while such a call fails. */
export const isRemoval = ({ name }: Call): boolean => /Destroy|Delet|Revoke|Retire|Abort|Detach|Terminate/i.test(name)

const pkcs11Faults = (call: Call): ByMode => {
  const { name } = call
  if (LOCAL.test(name)) return {}
  const error = { error: 'CKR_DEVICE_ERROR' }
  if (WITHOUT_SESSION.test(name)) return errorModes(error)
  return {
    ...errorModes(error),
    throttled: { error: 'CKR_FUNCTION_FAILED' },
    sessions: { lose: 'sessions' },
    ...changeModes(call, error),
    ...(/^C_Log(?:in|out)$/.test(name) && { 'lost-answer': { ...error, after: true } }),
    ...(!WITHOUT_LOGIN.test(name) && { login: { lose: 'login' } }),
    ...(WITH_HANDLE.test(name) && { handles: { lose: 'handles' } }),
  }
}

const awsFaults = (call: Call): ByMode => {
  const { internal: error, throttled } = transientErrorsOf(call.name)
  return {
    ...errorModes(error),
    throttled,
    // The stalled request also fails. Otherwise it would take effect after the program's retry. Nothing shows when a timer gives up.
    ...(!call.isTimed && { stall: { ...error, hang: true } }),
    ...changeModes(call, error),
    ...(call.hasSession === true && { expiry: {} }),
    // One read is stale, so that the result does not depend on the program's speed.
    ...(STALE_ACTIONS.includes(call.name) && { stale: { stale: '30s', reads: 1 } }),
  }
}

const cliFaults = (call: Call): ByMode => {
  const error = { error: 'CKR_DEVICE_ERROR' }
  return { ...errorModes(error), ...changeModes(call, error) }
}

/** Returns the fault parameters for each failure mode that applies to a call. */
export const faultsByMode = (call: Call): ByMode =>
  ({ pkcs11: pkcs11Faults, aws: awsFaults, cli: cliFaults })[call.api](call)

export const failureModesOf = (call: Call): ReadonlyArray<FailureMode> => {
  const faults = faultsByMode(call)
  return FAILURE_MODES.filter((mode) => mode in faults)
}

/** The IAM prefix of an AWS call, `cloudhsm-cli` or `pkcs11`. */
export const serviceOf = ({ api, name }: Call): string => (api === 'pkcs11' ? api : name.slice(0, name.indexOf(':')))
