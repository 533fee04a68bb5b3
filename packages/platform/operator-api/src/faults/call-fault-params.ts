import * as t from 'io-ts'
import { closest } from '@hsmlab/base'
import { CKR, type CkrName } from '@hsmlab/pkcs11'
import { CLI_CALLS, isCliCall } from './cli-calls.ts'
import { flagParam, latencyParam, namesAction, numberParam, textParam } from './fault-params.ts'

const OPERATIONS = ['Encrypt', 'Decrypt', 'Digest', 'Sign', 'Verify'] as const
const STEPS = ['Init', '', 'Update', 'Final'] as const

/** The PKCS#11 functions that the module forwards to hsmlab. */
export const PKCS11_FUNCTIONS = [
  'C_Initialize',
  'C_Finalize',
  'C_GetInfo',
  'C_GetSlotList',
  'C_GetSlotInfo',
  'C_GetTokenInfo',
  'C_GetMechanismList',
  'C_GetMechanismInfo',
  'C_OpenSession',
  'C_CloseSession',
  'C_CloseAllSessions',
  'C_GetSessionInfo',
  'C_Login',
  'C_Logout',
  'C_CreateObject',
  'C_CopyObject',
  'C_DestroyObject',
  'C_GetAttributeValue',
  'C_SetAttributeValue',
  'C_FindObjectsInit',
  'C_FindObjects',
  'C_FindObjectsFinal',
  ...OPERATIONS.flatMap((operation) => STEPS.map((step) => `C_${operation}${step}` as const)),
  'C_GenerateKey',
  'C_GenerateKeyPair',
  'C_WrapKey',
  'C_UnwrapKey',
  'C_DeriveKey',
  'C_GenerateRandom',
] as const
export type Pkcs11Function = (typeof PKCS11_FUNCTIONS)[number]

const didYouMean =
  (names: ReadonlyArray<string>) =>
  (value: unknown): string | undefined => {
    const near = typeof value === 'string' ? closest(value, names) : undefined
    return near === undefined ? undefined : `Did you mean ${near}?`
  }

const FUNCTION = /^(?:cloudhsm-cli:)?[\w*]{1,40}$/
export const functionParam = {
  ...textParam(
    'FUNCTION',
    'a PKCS#11 function that CloudHSM has, such as C_Sign, C_Generate* or *, or a call such as cloudhsm-cli:sign',
    (value): value is string =>
      typeof value === 'string' &&
      FUNCTION.test(value) &&
      (isCliCall(value) ? CLI_CALLS : PKCS11_FUNCTIONS).some((name) => namesAction(value, name)),
  ),
  pattern: FUNCTION,
  hint: didYouMean([...PKCS11_FUNCTIONS, ...CLI_CALLS]),
} as const

/** The two excluded codes are not failures: a program expects output with them. */
const FAILURES = Object.keys(CKR).filter((name) => name !== 'CKR_OK' && name !== 'CKR_BUFFER_TOO_SMALL')
export const returnValueParam = {
  ...textParam(
    'CODE',
    'a return value of PKCS#11 that is a failure, such as CKR_DEVICE_ERROR',
    (value): value is CkrName => typeof value === 'string' && FAILURES.includes(value),
  ),
  pattern: /^CKR_[A-Z_]+$/,
  hint: didYouMean(FAILURES),
} as const

export const ProgramLoss = t.keyof({ sessions: null, login: null, handles: null })
export const lossParam = {
  ...textParam('WHAT', 'what the program loses: sessions, login or handles', ProgramLoss.is),
  pattern: /^(?:sessions|login|handles)$/,
} as const

export const credentialsLossParam = {
  ...textParam(
    'WHAT',
    'what the program loses: credentials, which expires all role sessions',
    t.literal('credentials').is,
  ),
  pattern: /^credentials$/,
} as const

const COUNT_MAX = 1_000_000_000

export const hangParam = flagParam('send no response until the fault is healed')

export const staleParams = {
  stale: { ...latencyParam, summary: 'hide the change of the call from later calls for this time, such as 2s' },
  reads: numberParam('N', 'with --stale: show the change once N calls have seen the old state', 1, COUNT_MAX),
}

/** Selects which of the matching calls a fault affects, and when. */
export const callChoice = {
  nth: numberParam('N', 'begin at the Nth matching call from now on [1]', 1, COUNT_MAX),
  times: numberParam('N', 'the number of affected calls [1 with --nth, otherwise all]', 1, COUNT_MAX),
  after: flagParam('let the call take effect, and apply the fault only to its response'),
}
