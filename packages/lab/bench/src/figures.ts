import type { Baseline, BreadthClient, BreadthOperation } from './breadth-cases.ts'
import type { Mode, Operation } from './load.ts'
import type { TlsKey } from './nginx.ts'

/** `retried`: calls that succeeded when they were repeated after the loss of an HSM. `failed`: calls that were given up. */
export type Setbacks = Readonly<{ retried: number; failed: number }>

export const sumSetbacks = (results: ReadonlyArray<Setbacks>): Setbacks => ({
  retried: results.reduce((sum, { retried }) => sum + retried, 0),
  failed: results.reduce((sum, { failed }) => sum + failed, 0),
})

/** The results of one target, as medians of the rounds. */
export type TargetRate = Readonly<{ perSecond: number; p50Micros: number; p99Micros: number }> & Setbacks

/**
 * One row of the table of rates. `ratio` compares with SoftHSM2. It is the median of each round's ratio, because the
 * speed of a machine changes between rounds.
 */
export type Rate = Readonly<{
  operation: Operation
  mode: Mode
  workers: number
  /** Measured through p11-kit's client library, which does not support all mechanisms. */
  embedded?: TargetRate
  /** Measured through our own module. */
  ownModule?: TargetRate & Readonly<{ ratio?: number }>
  /** Measured through our own module, on the instance of `hsmlab run`. */
  temporary?: TargetRate
  /** Measured behind `p11-kit server`. `ratio` is `embedded` divided by this. */
  softHsm?: TargetRate & Readonly<{ ratio: number }>
  softHsmInProcess?: TargetRate
  /** Measured through p11-kit's client library. */
  overNats?: TargetRate
  ownModuleOverNats?: TargetRate & Readonly<{ ratio?: number }>
}>

/**
 * Full TLS 1.3 handshakes per second of nginx. The key is in our own module or in SoftHSM2 (both through OpenSSL's PKCS#11 engine), behind
 * the `cloudhsm` engine or provider, or in a file. `ratio` compares our module with SoftHSM2, and `engineRatio` the `cloudhsm` engine with
 * our module. Both are medians of the ratios of the rounds.
 */
export type HandshakeRate = Readonly<{
  key: TlsKey
  ownModule: number
  softHsm?: number
  ratio?: number
  engine?: number
  engineRatio?: number
  provider?: number
  file?: number
  /** The clients that were started again after a failed handshake. */
  retried: number
}>

/**
 * P-256 signatures through our own module at the fixed rate `perSecond`, half of the highest rate of eight threads.
 * Each latency counts from the time when the signature was due.
 */
export type HalfLoad = Readonly<{ perSecond: number; p50Micros: number; p99Micros: number }> & Setbacks

/**
 * Medians of one thread's P-256 signatures through our own module: over the socket, and over TCP with TLS on the same
 * host. `addedMicros` is the median of each round's difference.
 */
export type NetworkCost = Readonly<{ socketMicros: number; networkMicros: number; addedMicros: number }> & Setbacks

/**
 * The longest call of a signing loop, for each loss of a zone. `pausesMillis` covers the time while the zone was down. `returnsMillis`
 * covers the time from its return until all HSMs held the same keys, plus one more loop. A call includes its retries.
 */
export type ZoneLoss = Readonly<{
  pausesMillis: ReadonlyArray<number>
  returnsMillis: ReadonlyArray<number>
}> &
  Setbacks

/**
 * Replayed events per second. `sessions`: channels, logins and logouts. `keys`: events with whole keys. `mixed`: one
 * key event to nine session events, as in a real log, which records every login but no signature.
 */
export type ReplaySpeed = Readonly<{ events: number; sessions: number; mixed: number; keys: number }>

/**
 * `events --after-cursor` for `newEvents`, on a running instance with `events` events, and on one with a tenth of them. `listMillis` and
 * `pagesMillis` are for all events, from `events --json` and from `GET /v1/events`.
 */
export type ResumingSpeed = Readonly<
  Record<'events' | 'newEvents' | 'smallMillis' | 'millis' | 'listMillis' | 'pagesMillis', number>
>

/**
 * Whole commands on a stopped instance with `events` mixed events: `replay`, `events`, `events --all`, and the latter until its reader has
 * closed the pipe. `largePeakBytes` is the memory of `events` after sessions have filled the log up to `largeEvents`.
 */
export type ListingSpeed = Readonly<
  Record<
    | 'events'
    | 'replayMillis'
    | 'listMillis'
    | 'allMillis'
    | 'headMillis'
    | 'peakBytes'
    | 'largeEvents'
    | 'largePeakBytes',
    number
  >
>

/** The times of short commands after `sessionKeys` session keys, and after `largeSessionKeys`. */
export type HistoryGrowth = Readonly<{
  sessionKeys: number
  largeSessionKeys: number
  commands: ReadonlyArray<Readonly<{ command: string; millis: number; largeMillis: number }>>
}>

/** Processor time to count one use of a key, and to write one key's count. */
export type CountingCost = Readonly<{ useMicros: number; writeMicros: number }>

/**
 * The cost of `hsmlab audit key` with `events` CloudTrail events, of which `uses` are about the key. `peakBytes` is the command's resident
 * memory.
 */
export type KeyHistorySpeed = Readonly<{ events: number; uses: number; millis: number; peakBytes: number }>

/**
 * KMS calls over HTTP. `keys` is the location of the key material: KMS or the HSMs. `ratio` compares with a Node server that only parses
 * and returns JSON. It is the median of each round's ratio.
 */
export type KmsRate = Readonly<{
  operation: string
  keys: 'standard' | 'key store'
  callers: number
  perSecond: number
  ratio: number
}>

/**
 * Sequential S3 requests over HTTP. `ratio` compares with a Node server that writes bodies to files, syncs them and reads them again. It is
 * the median of each round's ratio.
 */
export type S3Rate = Readonly<{
  operation: 'PUT' | 'GET'
  bytes: number
  encryption: 'SSE-S3' | 'SSE-KMS'
  perSecond: number
  ratio: number
}>

/** pgbench transactions in RDS over eight connections. `ratio` compares with an unencrypted database. */
export type DatabaseRate = Readonly<{ mode: 'write' | 'read'; perSecond: number; ratio: number }>

/** Whole commands on a stopped instance with three HSMs. */
export type ReportSpeed = Readonly<Record<'keys' | 'reportMillis' | 'replayMillis', number>>

/** The figures of a cluster with many keys. */
export type ManyKeys = Readonly<{
  keys: number
  /** Records in the logs of all HSMs. */
  records: number
  /** Time from the healing of a zone that missed the new keys until all HSMs hold the same keys. */
  healMillis: number
  /** Time to find one key by its label, and to list all keys. */
  findMicros: number
  listMillis: number
  /** The longest signature of one program while another one lists all keys in a loop. */
  signMillis: number
  replayMillis: number
  /** Time and memory of a start with these keys and records. */
  startMillis: number
  residentBytes: number
}>

/** Processor times of the embedded instance and of each process over NATS. `hsmNodes` is the sum of all three nodes. 0 means unknown. */
export type ProcessorTimes = Readonly<{ embedded: number; proxy: number; server: number; hsmNodes: number }>

/** Background activity without load. Nearly all frames between the clients and the three HSMs are heartbeats. */
export type Upkeep = Readonly<{ framesPerSecond: number; processorMicrosPerSecond: ProcessorTimes }>

/** P-256 signatures over NATS, after a warm-up. Ratios are medians of each round's ratio. `processorMicros` is per signature. */
export type NatsFigures = Readonly<{
  /**
   * Median latencies. `bareMicros` is a plain NATS request to another process. `ratio` divides the latency over NATS by the sum of the
   * other two.
   */
  oneThread: Readonly<{
    bareMicros: number
    embeddedMicros: number
    overNatsMicros: number
    ratio: number
    processorMicros: ProcessorTimes
  }>
  /** `ratio` divides the rate over NATS by the embedded rate. */
  eightThreads: Readonly<{
    embeddedPerSecond: number
    overNatsPerSecond: number
    ratio: number
    processorMicros: ProcessorTimes
  }>
  /** One program is logged in, and signs once a second. */
  withProgram: Upkeep
  idle: Upkeep
}> &
  Setbacks

/**
 * P-256 signatures of `hsmlab/client` with eight concurrent calls, and of our own module with eight threads. `ratio` is the median of each
 * round's ratio. `importMillis` is the import alone, in a new process. `emptyNodeMillis` is a whole Node process that does nothing.
 */
export type ClientFigures = Readonly<{
  perSecond: number
  ownModulePerSecond: number
  ratio: number
  /** The signatures of both that were repeated, including the warm-up. A failed one ends the benchmark. */
  retried: number
  importMillis: ReadonlyArray<number>
  emptyNodeMillis: ReadonlyArray<number>
}>

/**
 * The time of one operation through one client, beside its baseline. `size` counts bytes, or the keys of a listing. The times are medians of
 * the rounds, and `costRatio` divides them, so a higher ratio is worse. A row that lacks a figure has the reason in `notMeasured`.
 */
export type BreadthRow = Readonly<{
  operation: BreadthOperation
  size: number
  client: BreadthClient
  micros?: number
  baseline?: Baseline
  baselineMicros?: number
  costRatio?: number
  notMeasured?: string
}>

/** Events per second that the feed acknowledged: with one event in a message, and with `runEvents`. */
export type PublishRate = Readonly<{ single: number; inRuns: number; runEvents: number }>

/** `addMillis`: time from CreateHsm until the last HSM was ACTIVE. Eight threads sign through our own module, after a warm-up. */
export type LargeCluster = Readonly<{
  hsms: number
  addMillis: number
  signaturesPerSecond: number
  residentBytes: number
}> &
  Setbacks

/** The resets of a test kit, with no keys in the checkpoint, with `keys` keys in the HSMs, and with as many KMS keys. */
export type KitResets = Readonly<{
  keys: number
  emptyMillis: ReadonlyArray<number>
  /** These two follow a test without calls, and one that creates only a standard KMS key. The others follow a use of the HSMs. */
  afterNoCallMillis: ReadonlyArray<number>
  afterKmsMillis: ReadonlyArray<number>
  hsmKeysMillis: ReadonlyArray<number>
  kmsKeysMillis: ReadonlyArray<number>
}>

/**
 * `runMillis`: the whole of `hsmlab run -- true`. `emptyNodeMillis`: a Node process that does nothing. `fromStateMillis`: from the start of
 * `up --from` until it is ready. `resetMillis` is measured on a permanent folder, and `temporaryResetMillis` on the instance of `hsmlab run`.
 * The program of `chaos explore` takes 0.1 s.
 */
export type OwnProgram = Readonly<{
  runMillis: ReadonlyArray<number>
  emptyNodeMillis: ReadonlyArray<number>
  fromStateMillis: ReadonlyArray<number>
  resetMillis: ReadonlyArray<number>
  temporaryResetMillis: ReadonlyArray<number>
  kitResets: KitResets
  exploreJobs: number
  exploreRunsPerMinute: number
}>

/**
 * The processor usage of an idle instance with three HSMs, as a fraction of one core. `metrics` is the share of `whole` spent on collecting
 * metrics.
 */
export type IdleCost = Readonly<{ seconds: number; whole: number; metrics: number }>

export type Machine = Readonly<{
  cores: number
  processor: string
  node: string
  /** The load average of the minute before the run. */
  loadBefore: number
  /** The share of processor time that the host took from this virtual machine, if known. */
  stolen?: number
}>

/** The results of zone losses on a running instance. */
export type RunningFigures = Readonly<{ machine: Machine; zoneLoss: ZoneLoss; zoneCut: ZoneLoss }>

/** The results of all sections. */
export type Measurements = Readonly<{
  rates: ReadonlyArray<Rate>
  client?: ClientFigures
  /** The worst ratio comes first, and the rows without a ratio last. */
  breadth: ReadonlyArray<BreadthRow>
  distributed?: NatsFigures
  halfLoad?: HalfLoad
  network?: NetworkCost
  /** Empty when nginx or OpenSSL's engine for PKCS#11 is not installed. */
  handshakes: ReadonlyArray<HandshakeRate>
  /** Time from the start of the process until it is ready. */
  readyMillis: Readonly<{ first: ReadonlyArray<number>; again: ReadonlyArray<number> }>
  idle: IdleCost
  ownProgram: OwnProgram
  /** A zone loses power. */
  zoneLoss: ZoneLoss
  /** All messages of a zone are silently dropped. */
  zoneCut: ZoneLoss
  kms: ReadonlyArray<KmsRate>
  s3: ReadonlyArray<S3Rate>
  /** Empty when pgbench is not installed. */
  databases: ReadonlyArray<DatabaseRate>
  manyKeys: ReadonlyArray<ManyKeys>
  publish?: PublishRate
  largeCluster: LargeCluster
  replay: ReplaySpeed
  listing: ListingSpeed
  resuming: ResumingSpeed
  growth: HistoryGrowth
  report: ReportSpeed
  story: KeyHistorySpeed
  counting: CountingCost
  /** Live objects and buffers, after a garbage collection. */
  memoryPerThousandKeysBytes: number
}>

/** The results of a run. It has only the members of the sections that ran. */
export type Figures = Readonly<{ machine: Machine; rounds: number; secondsEach: number }> & Partial<Measurements>

/** The median. With an even number of values it is the lower of the two in the middle. */
export const median = (values: ReadonlyArray<number>): number => {
  const sorted = values.toSorted((a, b) => a - b)
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? Number.NaN
}
