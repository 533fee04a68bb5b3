import {
  callChoice,
  credentialsLossParam,
  functionParam,
  hangParam,
  lossParam,
  returnValueParam,
  staleParams,
} from './call-fault-params.ts'
import {
  actionParam,
  deviceParam,
  errorCodeParam,
  type FaultParams,
  flagParam,
  hsmParam,
  keeperParam,
  latencyParam,
  millisParam,
  numberParam,
  PLACES,
  placesParam,
  rateParam,
  servicePlaceParam,
  serviceParam,
  zoneParam,
} from './fault-params.ts'

/** How hsmlab runs: as one process, as several processes on one machine over NATS, or in containers. */
export type RunMode = 'embedded' | 'processes' | 'compose'

const ALL: ReadonlyArray<RunMode> = ['embedded', 'processes', 'compose']

/** The share of calls that fail during `backup`. AWS publishes no figure. */
export const BACKUP_PERCENT_DEFAULT = 20
/** The default delay of `key-sync-delay`. AWS publishes no figure. */
export const KEY_SYNC_DELAY_MILLIS = 1000
/** The default duration of a session under `short-session`. Its `Expiration` is rounded down to a whole second. */
export const SHORT_SESSION_MILLIS = 3000

/** The columns of `FAULTS` that other code decides from. */
export type FaultFacts = Readonly<{
  /** The section of `hsmlab chaos --help`. */
  group: 'outage' | 'call' | 'incident' | 'network' | 'disk' | 'hardware' | 'clock-or-feed'
  /** `service`: the services apply it at their own ports (`@hsmlab/faults`). `operator`: it has cases in the operator's `injection.ts`. */
  appliedBy: 'service' | 'operator'
  /**
   * - `destroys`: the HSM loses its content, and the controller replaces it.
   * - `retires`: the HSM hands over its keys, but not its users.
   * - `stops`: the HSM starts and then stops.
   * - `slows`: the HSM takes longer to start.
   *
   * After all but the first two, the content is intact. Only `--time-scale real` replaces an HSM that stays silent, after ten minutes.
   */
  hsmEffect?: 'destroys' | 'retires' | 'stops' | 'slows'
  /** A scenario's random step can choose it. hsmlab must recover from it by itself, without a new HSM. */
  isRandom?: true
  /** It makes work wait, and loses none of it. */
  isDelay?: true
  /**
   * The event that shows that a test has met the fault (`fault-hits.ts`). `strike`: a call that hsmlab marks. The default is any later
   * call that depends on the faulty component.
   */
  trigger?: 'strike' | 'request' | 'pkcs11' | 'start' | 'session'
}>

type FaultDefinition<Required extends FaultParams, Optional extends FaultParams> = Readonly<{
  /** The parameter that is positional on the command line; `undefined` if the fault has none. */
  target: keyof Required | undefined
  summary: string
  required: Required
  optional: Optional
  where: ReadonlyArray<RunMode>
  /** True if the fault is instantaneous: it is complete when the command returns, and cannot be healed. */
  atOnce: boolean
  /** At least one of these optional parameters is required. */
  anyOf: ReadonlyArray<keyof Optional & string>
}>

const define =
  <AtOnce extends boolean>(happensAtOnce: AtOnce) =>
  <const Facts extends FaultFacts, Required extends FaultParams, Optional extends FaultParams>(
    facts: Facts,
    target: keyof Required | undefined,
    summary: string,
    required: Required,
    optional: Optional,
    anyOf: ReadonlyArray<keyof Optional & string> = [],
  ): Facts & FaultDefinition<Required, Optional> & Readonly<{ atOnce: AtOnce }> => ({
    ...facts,
    target,
    summary,
    required,
    optional,
    where: ALL,
    atOnce: happensAtOnce,
    anyOf,
  })
const lasting = define(false)
const atOnce = define(true)

const OUTAGE = { group: 'outage', appliedBy: 'operator', isRandom: true } as const
const PAUSE = { ...OUTAGE, isDelay: true } as const
const NETWORK = { group: 'network', appliedBy: 'service', isRandom: true } as const
const NETWORK_DELAY = { ...NETWORK, isDelay: true } as const
const CLOCK_OR_FEED = { group: 'clock-or-feed', appliedBy: 'service', isRandom: true } as const
const DISK_FAILURE = { group: 'disk', appliedBy: 'service', hsmEffect: 'stops', isRandom: true } as const
const DISK_DAMAGE = { group: 'disk', appliedBy: 'operator', hsmEffect: 'destroys' } as const
const HARDWARE = { group: 'hardware', appliedBy: 'service' } as const
const INCIDENT = { group: 'incident', appliedBy: 'service' } as const
const CALL = { group: 'call', appliedBy: 'service' } as const
const PROGRAM_LOSS = { group: 'call', appliedBy: 'operator', trigger: 'pkcs11' } as const

const none = {}
const zone = { zone: zoneParam }
const hsm = { hsm: hsmParam }
const service = { service: serviceParam }
const place = { place: servicePlaceParam }
const disk = { place: keeperParam }
const device = { place: deviceParam }

const places = { places: placesParam(`the places whose messages are affected: ${PLACES}`) }
const percent = numberParam('N', 'the percentage of affected messages', 1, 100)
const link = {
  from: placesParam('affect only messages between these places and PLACES [all other places]'),
  oneWay: flagParam('affect only messages from PLACES, not messages to them'),
}

/** Every fault that can be injected into a running instance. The names are the same in `hsmlab chaos` and in scenarios. */
export const FAULTS = {
  'kill-az': lasting(OUTAGE, 'zone', 'Cut the power of a zone, and keep it off', zone, none),
  'pause-az': lasting(PAUSE, 'zone', 'Pause a zone; it keeps its state and continues later', zone, none),
  'restart-az': atOnce(OUTAGE, 'zone', 'Cut the power of a zone, and restore it at once', zone, none),
  'kill-hsm': lasting(OUTAGE, 'hsm', 'Cut the power of one HSM, and keep it off', hsm, none),
  'pause-hsm': lasting(PAUSE, 'hsm', 'Pause one HSM; it continues later', hsm, none),
  'restart-hsm': atOnce(OUTAGE, 'hsm', 'Cut the power of one HSM, and restore it at once', hsm, none),
  'kill-service': lasting(OUTAGE, 'service', 'Kill a service, and keep it down', service, none),
  'pause-service': lasting(
    { ...PAUSE, trigger: 'request' },
    'service',
    'Pause a service; it continues later',
    service,
    none,
  ),
  'restart-service': atOnce(OUTAGE, 'service', 'Kill a service, and start it again', service, none),

  cut: lasting(NETWORK, 'places', 'Block all messages', places, link),
  flap: lasting(NETWORK, 'places', 'Block and pass messages in turn', places, {
    ...link,
    down: millisParam('milliseconds of each blocked period [200]', 10, 60_000),
    up: millisParam('milliseconds between two blocked periods [200]', 10, 60_000),
  }),
  latency: lasting(
    NETWORK_DELAY,
    'places',
    'Delay messages',
    { ...places, millis: millisParam('the delay in each direction', 1, 60_000) },
    {
      ...link,
      jitter: millisParam('an additional random delay, up to this many milliseconds [0]', 0, 60_000),
    },
  ),
  loss: lasting(NETWORK, 'places', 'Lose messages', { ...places, percent }, link),
  duplicate: lasting(NETWORK, 'places', 'Deliver messages twice', { ...places, percent }, link),
  reorder: lasting(
    NETWORK_DELAY,
    'places',
    'Deliver messages out of order',
    { ...places, percent },
    { ...link, millis: millisParam('the delay of late messages [20]', 1, 60_000) },
  ),
  alter: lasting(NETWORK, 'places', 'Flip a bit in messages', { ...places, percent }, link),
  bandwidth: lasting(
    NETWORK_DELAY,
    'places',
    'Limit the bandwidth; further messages wait',
    { ...places, kbit: numberParam('KBIT', 'the limit in kilobits per second', 1, 10_000_000) },
    link,
  ),

  'clock-skew': lasting(
    CLOCK_OR_FEED,
    'place',
    'Set a wall clock forward or back',
    {
      ...place,
      millis: millisParam(
        'the offset of the clock; a negative value sets it back',
        -100 * 365 * 86_400_000,
        100 * 365 * 86_400_000,
      ),
    },
    none,
  ),
  'clock-freeze': lasting(CLOCK_OR_FEED, 'place', 'Stop a wall clock', place, none),

  'disk-full': lasting(DISK_FAILURE, 'place', 'Make every write fail with a full disk', disk, none),
  'disk-error': lasting(DISK_FAILURE, 'place', 'Make every write fail with an I/O error', disk, none),
  'disk-slow': lasting(
    { group: 'disk', appliedBy: 'service', hsmEffect: 'slows', isRandom: true, isDelay: true },
    'place',
    'Delay every write',
    {
      ...disk,
      millis: millisParam('the delay of each write', 1, 60_000),
    },
    none,
  ),
  'torn-write': atOnce(DISK_DAMAGE, 'hsm', 'Cut the power of an HSM, and lose the end of its last write', hsm, {
    bytes: numberParam('N', 'the number of lost bytes [7]', 1, 1_000_000),
  }),
  'flip-bit': atOnce(DISK_DAMAGE, 'hsm', 'Cut the power of an HSM, and flip a bit in its log', hsm, none),
  'roll-back': atOnce(DISK_DAMAGE, 'hsm', 'Cut the power of an HSM, and restore an older copy of its log', hsm, {
    records: numberParam('N', 'the age of the copy, in records [1]', 1, 1_000_000),
  }),
  'lose-storage': atOnce(DISK_DAMAGE, 'hsm', 'Cut the power of an HSM, and empty its disk', hsm, none),

  'slow-hsm': lasting(
    { ...HARDWARE, hsmEffect: 'slows', isRandom: true, isDelay: true },
    'place',
    'Slow down the crypto processor',
    {
      ...device,
      millis: millisParam('the delay of each operation', 1, 60_000),
    },
    none,
  ),
  tamper: atOnce(
    { group: 'hardware', appliedBy: 'operator', hsmEffect: 'destroys' },
    'hsm',
    'Open the case of an HSM, so that it destroys its keys',
    hsm,
    none,
  ),
  'self-test-failure': lasting(
    { ...HARDWARE, hsmEffect: 'stops' },
    'hsm',
    'Restart an HSM with a crypto processor that fails its self-test',
    hsm,
    none,
  ),
  'repeating-random': lasting(
    { ...HARDWARE, hsmEffect: 'stops' },
    'hsm',
    'Make the random numbers of an HSM repeat',
    hsm,
    none,
  ),
  'wrong-certificate': lasting(HARDWARE, 'hsm', 'Make an HSM present the certificate of another customer', hsm, none),

  'replace-hsm': atOnce(
    { group: 'incident', appliedBy: 'operator', hsmEffect: 'retires' },
    'hsm',
    'Replace an HSM as AWS does; the new HSM has a new address',
    hsm,
    none,
  ),
  backup: lasting(
    INCIDENT,
    undefined,
    'Take a backup, during which some calls fail',
    {},
    {
      percent: numberParam('N', `the percentage of failing calls [${BACKUP_PERCENT_DEFAULT}]`, 1, 100),
      hsm: { ...hsmParam, summary: 'fail only the calls to this HSM [all HSMs]' },
    },
  ),
  throttle: lasting(INCIDENT, undefined, 'Make the HSMs throttle cryptographic operations', none, {
    millis: millisParam('stop when a client has paused this long after throttled calls [never]', 1, 60_000),
  }),
  'slow-join': lasting(INCIDENT, undefined, 'Keep new HSMs in CREATE_IN_PROGRESS after their restore', {}, none),
  'slow-activation': lasting(INCIDENT, undefined, 'Keep clusters INITIALIZED after their activation', {}, none),
  'key-sync-delay': lasting(
    { group: 'outage', appliedBy: 'service' },
    undefined,
    'Make new token keys reach one HSM late, so that calls there fail',
    none,
    {
      millis: millisParam(`the time until a new key is on all HSMs [${KEY_SYNC_DELAY_MILLIS}]`, 1, 600_000),
    },
  ),

  call: lasting(
    { ...CALL, trigger: 'strike' },
    'function',
    'Delay calls of PKCS#11 or cloudhsm-cli, or answer them with an error',
    { function: functionParam },
    {
      error: returnValueParam,
      latency: latencyParam,
      lose: lossParam,
      rate: rateParam,
      ...callChoice,
      hang: hangParam,
    },
    ['error', 'latency', 'lose', 'hang'],
  ),
  aws: lasting(
    { ...CALL, trigger: 'strike' },
    'action',
    'Delay AWS calls, or answer them with an error',
    { action: actionParam },
    {
      error: errorCodeParam,
      rate: rateParam,
      latency: latencyParam,
      status: numberParam('STATUS', 'the HTTP status of the error [as the service has it]', 400, 599),
      ...callChoice,
      hang: hangParam,
      ...staleParams,
      lose: credentialsLossParam,
    },
    ['error', 'latency', 'hang', 'stale', 'lose'],
  ),
  'mass-start': lasting(
    { ...CALL, trigger: 'start' },
    undefined,
    'Make new programs fail to initialize, as when many start at once',
    none,
    {
      percent: numberParam('N', 'the percentage of starts that fail [100]', 1, 100),
    },
  ),
  'lose-sessions': atOnce(PROGRAM_LOSS, undefined, 'Close the sessions of all PKCS#11 programs', {}, none),
  'lose-login': atOnce(PROGRAM_LOSS, undefined, 'End the login of all PKCS#11 programs', {}, none),
  'lose-handles': atOnce(PROGRAM_LOSS, undefined, 'Make the object handles of all PKCS#11 programs stale', {}, none),
  'expire-credentials': atOnce(
    { ...PROGRAM_LOSS, trigger: 'session' },
    undefined,
    'Expire the sessions of all IAM roles',
    {},
    none,
  ),
  'short-session': lasting(
    { ...CALL, trigger: 'session' },
    undefined,
    'Make the first session of each IAM role expire within seconds',
    none,
    {
      millis: millisParam(`the duration of that session [${SHORT_SESSION_MILLIS}]`, 2000, 60_000),
    },
  ),

  'feed-down': lasting(CLOCK_OR_FEED, undefined, 'Stop the feed of published events', {}, none),
  'lose-feed': atOnce(
    { group: 'clock-or-feed', appliedBy: 'operator' },
    undefined,
    'Delete everything in the feed of published events',
    {},
    none,
  ),
} as const
