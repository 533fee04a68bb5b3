import { handleText } from '@hsmlab/domain'
import { NO_OBJECT } from '@hsmlab/domain/hsm'
import { CKR, type CkrName, outcomeOf, type Rejection, rejection, rejectionFor } from '@hsmlab/pkcs11'
import { byRule } from '@hsmlab/ports'
import { bodyReason } from '@hsmlab/protocol'
import { isRefused } from './cluster/reach.ts'
import { AVAILABILITY_HOLDERS, THROTTLED } from './limits.ts'
import type { Cluster } from './state.ts'

const NAMES: ReadonlyMap<number, CkrName> = new Map(
  Object.entries(CKR).map(([name, value]) => [value as number, name as CkrName]),
)

/** Marks a failure as that of HSMs that are missing, too few or overloaded. */
export const ofHsms = (failure: Rejection): Rejection => ({ ...failure, component: 'hsm' })

/** Decodes an HSM's refusal. Codes outside PKCS#11 become CKR_DEVICE_ERROR. */
export const refusal = (ckr: number, hsmReturn: number, body: Uint8Array): Rejection => {
  if (hsmReturn === THROTTLED) return THROTTLED_FAILURE
  const decoded: Rejection = { _tag: NAMES.get(ckr) ?? 'CKR_DEVICE_ERROR', hsmReturn, ...bodyReason(body) }
  return decoded._tag === 'CKR_DEVICE_ERROR' ? ofHsms(decoded) : decoded
}

/** The message has both texts of "HSM throttling": that of PKCS#11, and that of the other SDKs. */
const THROTTLED_FAILURE: Rejection = {
  _tag: 'CKR_FUNCTION_FAILED',
  hsmReturn: THROTTLED,
  reasonCode: 'throttled',
  component: 'hsm',
  message:
    'This operation is already in progress. Internal error code: 0x000000BB. The HSM throttled the call: Received error response code from Server. Response Code: 187',
  cure: 'Repeat the call after a pause, make fewer calls, or add HSMs.',
}

const SESSION_KEY_HINT = 'A session key is on one HSM only. Make it again, or use a token key.'
export const SEE_STATUS = 'To see the HSMs and the active faults: hsmlab status'
/** The client proxy replaces the configure tool in a hint with that of the program's client SDK. */
export const AVAILABILITY_HINT =
  'Add or restore an HSM, or waive the rule: configure-cli --disable-key-availability-check. Then restart the program.'

export const closedFailure = rejection('CKR_SESSION_CLOSED', 'The application has been closed.')

/** Adds the cause to a failure if the unresponsive HSMs are known to have a full disk. */
export const withFullDisks = ({ links, fullDisks }: Cluster, failure: Rejection): Rejection => {
  const full = links.filter(({ alive, member }) => !alive && fullDisks.hsmIds.includes(member.hsmId))
  if (full.length === 0) return failure
  const hsmIds = full.map(({ member }) => member.hsmId).join(', ')
  const message = `${failure.message} ${full.length === 1 ? `The disk of ${hsmIds} is` : `The disks of ${hsmIds} are`} full.`
  return { ...failure, message, cure: 'Make room on the disk. The HSMs then start again by themselves.' }
}

const UNREACHABLE = ofHsms(
  rejectionFor('no-hsm-reachable', 'CKR_DEVICE_ERROR', 'No HSM of the cluster can be reached.', SEE_STATUS),
)
const DISCONNECTED = rejectionFor(
  'no-hsm-reachable',
  'CKR_DEVICE_ERROR',
  `${UNREACHABLE.message} The HSMs enforce mTLS, and the program has no valid certificate from a registered trust anchor.`,
  'Name a valid one with: configure-pkcs11 --client-cert-hsm-tls-file FILE --client-key-hsm-tls-file FILE. Then restart the program.',
)
export const unreachableFailure = (cluster: Cluster): Rejection =>
  isRefused(cluster) ? DISCONNECTED : withFullDisks(cluster, UNREACHABLE)

export const holdersUnreachableFailure = ofHsms(
  rejection('CKR_DEVICE_ERROR', 'HSMs that may hold the key cannot be reached.', SEE_STATUS),
)
export const garbageFailure = rejection('CKR_DEVICE_ERROR', 'The client could not read the answer of the HSM.')
export const overloadFailure = rejection(
  'CKR_HOST_MEMORY',
  'Too many calls are in progress.',
  'Make fewer calls at a time.',
)
export const tooLongFailure = rejection('CKR_DATA_LEN_RANGE', 'The request is too long for the HSM.')
const NO_KEY = 'The key does not exist, or this user is not allowed to see it.'
export const noSuchKeyFailure = rejection('CKR_KEY_HANDLE_INVALID', NO_KEY, NO_OBJECT.cure)
export const noSuchObjectFailure = rejection('CKR_OBJECT_HANDLE_INVALID', NO_KEY, NO_OBJECT.cure)
export const sessionKeyLostFailure = ofHsms(
  rejectionFor(
    'session-key-lost',
    'CKR_KEY_HANDLE_INVALID',
    'The session key ended with its HSM session.',
    SESSION_KEY_HINT,
  ),
)
export const sessionKeyUnreachableFailure = ofHsms(
  rejectionFor(
    'session-key-lost',
    'CKR_DEVICE_ERROR',
    'The HSM that holds the session key cannot be reached.',
    SESSION_KEY_HINT,
  ),
)
/** The message is copied from AWS's JCE provider. AWS publishes no PKCS#11 code for it. */
export const connectionLostFailure = ofHsms(
  rejectionFor(
    'connection-lost',
    'CKR_DEVICE_ERROR',
    'Communication with the device was lost during the execution of the function.',
    `The HSM was lost during the call. Repeat the call. ${SEE_STATUS}`,
  ),
)
const CHECK_FIRST = `Check whether the call took effect before you repeat it. ${SEE_STATUS}`
/** `cause` explains why the reply is missing. A lost connection, which only a strict application reports, keeps its error code. */
export const outcomeUnknownFailure = (cluster: Cluster | undefined, what: string, cause?: Rejection): Rejection => {
  const message = `${what}: the outcome is unknown; it may still take effect.`
  const failure =
    cause?.reasonCode === 'connection-lost'
      ? byRule(
          'repeated-request',
          rejectionFor('connection-lost', cause._tag, `${cause.message} ${message}`, CHECK_FIRST),
        )
      : rejection('CKR_FUNCTION_FAILED', message, CHECK_FIRST)
  return { ...ofHsms(cluster === undefined ? failure : withFullDisks(cluster, failure)), outcome: 'unknown' }
}

const NOT_ASKED: ReadonlySet<CkrName> = new Set(['CKR_HOST_MEMORY', 'CKR_SESSION_CLOSED'])

/** True if a change was denied. False if the HSMs were unreachable or busy, or if the change may have taken effect. */
export const isRefusal = (failure: Rejection): boolean =>
  outcomeOf(failure) === 'refused' && !NOT_ASKED.has(failure._tag) && failure.hsmReturn !== THROTTLED

/** True if a rule has denied the call, so that it would have failed in a healthy cluster too. */
export const isDenial = (failure: Rejection): boolean =>
  failure.component === undefined && (isRefusal(failure) || failure.reasonCode === DISCONNECTED.reasonCode)

/** The line that AWS's client library logs, word for word ("Understanding AWS CloudHSM key synchronization"). */
export const availabilityMessage = (handle: number): string =>
  `Key ${handleText(handle)} does not meet the availability requirements - ` +
  `The key must be available on at least ${AVAILABILITY_HOLDERS} HSMs before being used.`

export const availabilityFailure = (handle: number): Rejection =>
  ofHsms(rejectionFor('key-unavailable', 'CKR_FUNCTION_FAILED', availabilityMessage(handle), AVAILABILITY_HINT))

/** The error of AWS's CloudHSM CLI 5.18 in a cluster with one HSM left, word for word. */
export const TOO_FEW_HSMS = `Cannot perform the requested key operation as the key must be available on at least ${AVAILABILITY_HOLDERS} HSMs`
