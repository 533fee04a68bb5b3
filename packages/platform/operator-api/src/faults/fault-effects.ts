import type { FaultName } from './faults.ts'

const LOST_HSM =
  "Calls in flight pause, and then fail with CKR_DEVICE_ERROR. A repeated call goes to another HSM. The lost HSM's session keys are gone."
const PAUSED_HSM = 'The HSM looks lost to clients. When it resumes, it synchronizes its keys with its peers.'
const RESTARTED_HSM = 'Calls in flight fail, and the session keys of the restarted HSM are gone.'
const LOST_SERVICE =
  'Without the controller, the CloudHSM, EC2 and RAM APIs fail, and keys still work. Without the client proxy, programs cannot use HSM keys. Without the region service, all AWS calls fail. Without the audit sink, CloudWatch Logs fails, and audit records wait in the HSMs. Without one NATS server, calls use another. Without all of them, calls fail with CKR_DEVICE_ERROR within 10 s.'
const FAILED_DISK = 'An HSM stops, and returns when it can reopen its log. The other HSMs keep serving.'
const DAMAGED_LOG =
  'The HSM is replaced by one with a new id and a new address. A changed record is never served, and "hsmlab replay" reports the damaged log.'
const WRONG_CLOCK = 'Audit records have wrong times, but stay in order. Certificates may expire.'
const LOST_FEED =
  'Calls are not affected. The audit sink asks the HSMs for missing records, but misses the last ones of an HSM that is deleted meanwhile.'

/** What programs see during each fault, under the default rules. The fault's help prints it. */
export const FAULT_EFFECTS: Readonly<Record<FaultName, string>> = {
  'kill-az': `${LOST_HSM} A new token key needs two HSMs.`,
  'pause-az': PAUSED_HSM,
  'restart-az': RESTARTED_HSM,
  'kill-hsm': `${LOST_HSM} A key that is being created is either on two HSMs, or its outcome is reported as unknown.`,
  'pause-hsm': PAUSED_HSM,
  'restart-hsm': RESTARTED_HSM,
  'kill-service': LOST_SERVICE,
  'pause-service': 'Calls that need the service wait or fail, as after kill-service.',
  'restart-service':
    'Connections to the service break. Long operations of the controller complete afterwards, and acknowledged writes to volumes and databases survive. Sessions survive a restart of NATS.',

  cut: 'A cut-off zone looks lost to clients, but its HSM keeps its keys. A cut between two zones has no effect, because the client or the third zone replicates new keys.',
  flap: 'Calls pause or fail. Logins resume afterwards.',
  latency: 'Responses are slower. With --no-strict, a request also goes to other HSMs after 150 ms without a response.',
  loss: 'Responses are slower, because requests are resent. After 500 ms of silence, a call fails.',
  duplicate: 'Calls are not affected. Duplicates are dropped and counted.',
  reorder: 'Late messages are dropped, and requested again.',
  alter: 'Messages that fail verification are dropped and counted.',
  bandwidth: 'Responses are slower.',

  'clock-skew': WRONG_CLOCK,
  'clock-freeze': WRONG_CLOCK,

  'disk-full': FAILED_DISK,
  'disk-error': FAILED_DISK,
  'disk-slow': 'Creating keys takes longer. Signing is not affected.',
  'torn-write': DAMAGED_LOG,
  'flip-bit': DAMAGED_LOG,
  'roll-back': DAMAGED_LOG,
  'lose-storage': DAMAGED_LOG,

  'slow-hsm': 'Calls go to the HSMs with less outstanding work.',
  tamper: "The HSM's keys are erased, and it is replaced, as on AWS. The other HSMs keep serving.",
  'self-test-failure': 'The HSM refuses to start, gives the reason, and tries again later, as FIPS 140-2 requires.',
  'repeating-random': 'The HSM stops before it responds, and does not restart while the numbers repeat.',
  'wrong-certificate':
    "The client refuses new connections to that HSM, as on AWS. Programs share the client proxy's open connections, so add restart-hsm.",

  'replace-hsm':
    'The new HSM is in the same zone. The old HSM is deleted with its session keys when the new one is ACTIVE, and calls in flight to it fail. The command waits up to 45 s for that, but returns earlier under slow-join or --time-scale real. A heal does not undo the replacement.',
  backup:
    'Every ACTIVE cluster is backed up. Until the heal, cryptographic calls fail with CKR_FUNCTION_FAILED, beginning with the first call to each HSM. No other HSM takes them over, so a program must retry each call. Other backups fail no calls.',
  throttle:
    'The HSMs answer cryptographic operations with code 187, including key generation and random numbers. The client retries three times, and then reports an error. Logins, searches and reads of attributes still work.',
  'slow-join':
    'A user or password that changes meanwhile is missing on the new HSM. In strict mode, a join after CreateHsm takes 5 s even without this fault.',
  'slow-activation':
    'The activation succeeds, but CreateHsm fails until the cluster is ACTIVE, so a script must poll. DeleteHsm ends the delay. In strict mode, an activation takes 5 s even without this fault.',
  'key-sync-delay':
    "Each program's first use of a new key fails with CKR_FUNCTION_FAILED, and so do later calls to the late HSM. A retry with backoff succeeds.",

  call: 'The selected calls fail, are slow, or hang. A delay lasts at most 60 s. C_Initialize returns CKR_DEVICE_ERROR for any injected error.',
  aws: 'The selected calls fail, are slow, hang, or are not visible at once. A delay lasts at most 60 s. An unknown error code gets the HTTP status 400.',
  'mass-start': 'New programs cannot start, and must retry. Running programs go on.',
  'lose-sessions': 'Calls return CKR_SESSION_HANDLE_INVALID, and session keys are destroyed.',
  'lose-login':
    'Calls that need the login return CKR_USER_NOT_LOGGED_IN until the program logs in again, and session keys are destroyed.',
  'lose-handles':
    'Calls with an old handle return CKR_KEY_HANDLE_INVALID or CKR_OBJECT_HANDLE_INVALID. An operation in progress completes.',
  'expire-credentials':
    'Calls with an existing role session fail until the program assumes the role again. Only a reset to an earlier checkpoint undoes this.',
  'short-session': 'A program that renews its session before the Expiration sees no error.',

  'feed-down': LOST_FEED,
  'lose-feed': LOST_FEED,
}
