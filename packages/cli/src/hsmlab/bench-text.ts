import { breadthTables } from './breadth-text.ts'
import { textTable } from './table.ts'
import {
  type NatsFigures,
  type ClientFigures,
  type CountingCost,
  type IdleCost,
  type KeyHistorySpeed,
  type HistoryGrowth,
  type ListingSpeed,
  type OwnProgram,
  type PublishRate,
  type ReplaySpeed,
  type Figures,
  type ProcessorTimes,
  type Upkeep,
  type DatabaseRate,
  type HalfLoad,
  type HandshakeRate,
  type KmsRate,
  type LargeCluster,
  type Machine,
  type ManyKeys,
  median,
  type NetworkCost,
  type Rate,
  type RunningFigures,
  type S3Rate,
  type Setbacks,
  sumSetbacks,
  type TargetRate,
  type ZoneLoss,
  NAMES,
  TLS_KEYS,
  type TlsKey,
} from '@hsmlab/bench'

type Row = ReadonlyArray<string>

/** Formats a figure if its section has run. */
const ifMeasured = <A, B>(figure: A | undefined, format: (figure: A) => B): ReadonlyArray<B> =>
  figure === undefined ? [] : [format(figure)]

const whole = (value: number): string => Math.round(value).toLocaleString('en-US')
const millis = (values: ReadonlyArray<number>): string => `${whole(median(values))} ms`

/**
 * Ratios and differences are computed from the figures as they are printed, so that a reader can check them. The JSON output has the medians
 * of each round's ratio or difference instead, which may disagree with the medians of the figures.
 */
const ratioText = (figure: number | undefined, baseline: number | undefined): string =>
  figure === undefined || baseline === undefined || Math.round(baseline) === 0
    ? '-'
    : (Math.round(figure) / Math.round(baseline)).toFixed(2)

const setbacksText = ({ retried, failed }: Setbacks): string => `${whole(retried)} retried, ${whole(failed)} failed`
const retriedSuffix = (retried: number): string => (retried === 0 ? '' : `; ${whole(retried)} retried`)

const differenceText = (micros: number, baselineMicros: number): string => {
  const difference = Math.round(micros) - Math.round(baselineMicros)
  return `${whole(Math.abs(difference))} µs ${difference < 0 ? 'less' : 'more'}`
}

/** Ratios compare with SoftHSM2. */
const HEADER =
  'CALLS PER SECOND|FROM|EMBEDDED|P50 µs|P99 µs|SOFTHSM2|P50 µs|RATIO|OWN MODULE|P50 µs|RATIO|TEMPORARY|RATIO|SOFTHSM2 IN PROCESS|OVER NATS|OWN MODULE OVER NATS|RATIO'.split(
    '|',
  )

const row = (rate: Rate): ReadonlyArray<string> => {
  const { operation, mode, workers, embedded, ownModule, temporary, softHsm, softHsmInProcess, overNats } = rate
  const rateOf = (target: TargetRate | undefined): string => (target === undefined ? '-' : whole(target.perSecond))
  const ratioOf = (target: TargetRate | undefined): string => ratioText(target?.perSecond, softHsm?.perSecond)
  return [
    NAMES[operation],
    `${workers} ${workers === 1 ? mode.replace(/e?s$/, '') : mode}`,
    rateOf(embedded),
    embedded === undefined ? '-' : whole(embedded.p50Micros),
    embedded === undefined ? '-' : whole(embedded.p99Micros),
    rateOf(softHsm),
    softHsm === undefined ? '-' : whole(softHsm.p50Micros),
    ratioOf(embedded),
    rateOf(ownModule),
    ownModule === undefined ? '-' : whole(ownModule.p50Micros),
    ratioOf(ownModule),
    rateOf(temporary),
    ratioOf(temporary),
    rateOf(softHsmInProcess),
    rateOf(overNats),
    rateOf(rate.ownModuleOverNats),
    ratioOf(rate.ownModuleOverNats),
  ]
}

const setbacksRow = (rates: ReadonlyArray<Rate>): Row => {
  const targets = rates.flatMap((rate) => [
    rate.embedded,
    rate.ownModule,
    rate.temporary,
    rate.softHsm,
    rate.softHsmInProcess,
    rate.overNats,
    rate.ownModuleOverNats,
  ])
  return ['All calls of the table above', setbacksText(sumSetbacks(targets.filter((target) => target !== undefined)))]
}

const pauses = ({ pausesMillis, returnsMillis, ...setbacks }: ZoneLoss): string => {
  const longest = (values: ReadonlyArray<number>): string => `at most ${whole(Math.max(...values))} ms`
  const gone = `${millis(pausesMillis)} without service, ${longest(pausesMillis)} in ${pausesMillis.length}`
  return `${gone}; when it is back ${millis(returnsMillis)}, ${longest(returnsMillis)}; ${setbacksText(setbacks)}`
}

const mebibytes = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MiB`

const listingRow = (listing: ListingSpeed): ReadonlyArray<string> => [
  `Listing ${whole(listing.events)} events`,
  `${whole(listing.listMillis)} ms, with --all ${whole(listing.allMillis)} ms, into head ${whole(listing.headMillis)} ms; replay ${whole(listing.replayMillis)} ms; ${mebibytes(listing.peakBytes)}, and ${mebibytes(listing.largePeakBytes)} for ${whole(listing.largeEvents)} events`,
]

const growthRow = ({ sessionKeys, largeSessionKeys, commands }: HistoryGrowth): ReadonlyArray<string> => [
  `Ratio of ${whole(largeSessionKeys)} to ${whole(sessionKeys)} session keys`,
  commands.map(({ command, millis, largeMillis }) => `${command} ${(largeMillis / millis).toFixed(1)}`).join(', '),
]

const MANY_KEYS_HEADER =
  'KEYS|RECORDS|AGREE AFTER HEAL|FIND ONE|LIST ALL|LONGEST SIGNATURE BESIDE IT|REPLAY|START|MEMORY'.split('|')

const manyKeysRow = (row: ManyKeys): ReadonlyArray<string> => [
  whole(row.keys),
  whole(row.records),
  `${whole(row.healMillis)} ms`,
  `${whole(row.findMicros)} µs`,
  `${whole(row.listMillis)} ms`,
  `${whole(row.signMillis)} ms`,
  `${whole(row.replayMillis)} ms`,
  `${whole(row.startMillis)} ms`,
  mebibytes(row.residentBytes),
]

const KMS_HEADER = 'KMS CALLS PER SECOND|KEYS|FROM|RATE|RATIO TO A BARE SERVER'.split('|')

const kmsRow = ({ operation, keys, callers, perSecond, ratio }: KmsRate): ReadonlyArray<string> => [
  operation,
  keys,
  callers === 1 ? '1 caller' : `${callers} callers`,
  whole(perSecond),
  ratio.toFixed(2),
]

const S3_HEADER = 'OBJECTS PER SECOND|SIZE|KEYS|RATE|MIB/S|RATIO TO A BARE SERVER'.split('|')

const s3Row = ({ operation, bytes, encryption, perSecond, ratio }: S3Rate): ReadonlyArray<string> => {
  const rate = perSecond < 100 ? Number(perSecond.toFixed(2)) : Math.round(perSecond)
  return [
    operation,
    bytes < 2 ** 20 ? `${bytes / 1024} KiB` : `${bytes / 2 ** 20} MiB`,
    encryption,
    perSecond < 100 ? rate.toFixed(2) : whole(rate),
    ((rate * bytes) / 2 ** 20).toFixed(1),
    ratio.toFixed(2),
  ]
}

const DATABASE_HEADER = 'DATABASE TRANSACTIONS PER SECOND|ENCRYPTED|RATIO TO PLAIN FILES'.split('|')

const databaseRow = ({ mode, perSecond, ratio }: DatabaseRate): ReadonlyArray<string> => [
  `pgbench, ${mode}`,
  whole(perSecond),
  ratio.toFixed(2),
]

const largeRow = ({ hsms, addMillis, signaturesPerSecond, residentBytes, ...setbacks }: LargeCluster) => [
  `A cluster of ${hsms} HSMs`,
  `${whole(addMillis)} ms to add the last, ${whole(signaturesPerSecond)} signatures/s from 8 threads (${setbacksText(setbacks)}), ${mebibytes(residentBytes)} resident`,
]

const halfLoadRow = (halfLoad: HalfLoad | undefined): ReadonlyArray<string> => {
  const name = 'P-256 at half load, own module'
  if (halfLoad === undefined) return [name, '-']
  const { perSecond, p50Micros, p99Micros, ...setbacks } = halfLoad
  return [
    name,
    `p50 ${whole(p50Micros)} µs, p99 ${whole(p99Micros)} µs at ${whole(perSecond)}/s; ${setbacksText(setbacks)}`,
  ]
}

const networkRow = (network: NetworkCost | undefined): ReadonlyArray<string> => {
  const name = 'P-256 over TCP, own module'
  if (network === undefined) return [name, '-']
  const { socketMicros, networkMicros, ...setbacks } = network
  return [
    name,
    `p50 ${whole(networkMicros)} µs, over the socket ${whole(socketMicros)} µs: ${differenceText(networkMicros, socketMicros)}; ${setbacksText(setbacks)}`,
  ]
}

const offloadRow = (rate: HandshakeRate | undefined, key: TlsKey): ReadonlyArray<string> => {
  const name = `The same through the engine cloudhsm, ${NAMES[key]}`
  if (rate?.engine === undefined) return [name, '-']
  const { ownModule, engine, provider, file } = rate
  const others = `provider ${provider === undefined ? '-' : whole(provider)}/s, key in a file ${file === undefined ? '-' : whole(file)}/s`
  return [name, `${whole(engine)}/s, ratio to PKCS#11 ${ratioText(engine, ownModule)}; ${others}`]
}

const handshakeRows = (handshakes: ReadonlyArray<HandshakeRate>): ReadonlyArray<ReadonlyArray<string>> =>
  TLS_KEYS.map((key) => {
    const name = `TLS 1.3 handshakes of nginx, ${NAMES[key]}`
    const rate = handshakes.find((each) => each.key === key)
    if (rate === undefined) return [name, '-']
    const { ownModule, softHsm, retried } = rate
    const compared = softHsm === undefined ? '-' : `${whole(softHsm)}/s`
    return [
      name,
      `${whole(ownModule)}/s, SoftHSM2 in process ${compared}, ratio ${ratioText(ownModule, softHsm)}${retriedSuffix(retried)}`,
    ]
  })

const lossRows = ({
  zoneLoss,
  zoneCut,
}: Pick<Figures, 'zoneLoss' | 'zoneCut'>): ReadonlyArray<ReadonlyArray<string>> => [
  ...ifMeasured(zoneLoss, (loss) => ['A zone dies while one thread signs', pauses(loss)]),
  ...ifMeasured(zoneCut, (loss) => ['A zone is cut off while one thread signs', pauses(loss)]),
]

const stolenText = (stolen: number | undefined): string =>
  stolen === undefined ? '' : `, ${(100 * stolen).toFixed(1)} % of the processors' time taken by the host`

const machineText = ({ cores, processor, node, loadBefore, stolen }: Machine): string =>
  `${cores} cores of ${processor}, Node ${node}, load ${loadBefore.toFixed(1)} before${stolenText(stolen)}.`

/** Formats the results of the zone-loss benchmark. */
export const runningFiguresText = (figures: RunningFigures): string =>
  [textTable(lossRows(figures)), '', machineText(figures.machine)].join('\n')

const processorText = ({ proxy, server, hsmNodes }: ProcessorTimes, text: (micros: number) => string): string =>
  `proxy ${text(proxy)}, NATS server ${server === 0 ? '-' : text(server)}, HSM nodes ${text(hsmNodes)}`

const microsText = (micros: number): string => `${whole(micros)} µs`

const signatureCost = (times: ProcessorTimes): string =>
  `${processorText(times, microsText)}; embedded ${microsText(times.embedded)}`

const upkeepText = ({ framesPerSecond, processorMicrosPerSecond: times }: Upkeep): string =>
  `${whole(framesPerSecond)} frames/s; of a core: ${processorText(times, (micros) => `${(micros / 10_000).toFixed(1)} %`)}`

const distributedTable = ({
  oneThread: one,
  eightThreads: eight,
  withProgram,
  idle,
  ...setbacks
}: NatsFigures): string =>
  textTable([
    ['OVER NATS', 'FIGURE'],
    ['A bare NATS request and reply', `p50 ${microsText(one.bareMicros)}`],
    ['P-256 from 1 thread', `p50 ${microsText(one.overNatsMicros)}, embedded ${microsText(one.embeddedMicros)}`],
    [
      'Its ratio to bare request plus embedded',
      ratioText(one.overNatsMicros, Math.round(one.bareMicros) + Math.round(one.embeddedMicros)),
    ],
    [
      'P-256 from 8 threads',
      `${whole(eight.overNatsPerSecond)}/s, embedded ${whole(eight.embeddedPerSecond)}/s; ${setbacksText(setbacks)}`,
    ],
    ['Its ratio to embedded', ratioText(eight.overNatsPerSecond, eight.embeddedPerSecond)],
    ['Processor time of a signature, 1 thread', signatureCost(one.processorMicros)],
    ['Processor time of a signature, 8 threads', signatureCost(eight.processorMicros)],
    ['No program is connected', upkeepText(idle)],
    ['A program signs once a second', upkeepText(withProgram)],
  ])

const countingRow = (
  { useMicros, writeMicros }: CountingCost,
  rates: ReadonlyArray<Rate> = [],
): ReadonlyArray<string> => {
  const one = rates.find(({ operation, workers }) => operation === 'ecdsa' && workers === 1)?.ownModule?.p50Micros
  const share = one === undefined ? '' : `, ${((100 * useMicros) / one).toFixed(2)} % of a P-256 signature`
  return [
    'Counting a use of a key',
    `${useMicros.toFixed(2)} µs${share}; ${whole(writeMicros)} µs for a write, every 2 s`,
  ]
}

const idleRow = ({ seconds, whole: all, metrics }: IdleCost): ReadonlyArray<string> => [
  'An idle instance',
  `${(all * 100).toFixed(2)} % of a core over ${seconds} s; collecting metrics ${(metrics * 100).toFixed(2)} %`,
]

const clientRows = ({
  perSecond,
  ownModulePerSecond,
  retried,
  importMillis,
  emptyNodeMillis,
}: ClientFigures): ReadonlyArray<Row> => [
  [
    'P-256 from hsmlab/client, 8 calls',
    `${whole(perSecond)}/s, own module with 8 threads ${whole(ownModulePerSecond)}/s, ratio ${ratioText(perSecond, ownModulePerSecond)}${retriedSuffix(retried)}`,
  ],
  ['Import of hsmlab/client', `${millis(importMillis)}; an empty Node process ${millis(emptyNodeMillis)}`],
]

const tlsRows = (handshakes: ReadonlyArray<HandshakeRate>): ReadonlyArray<Row> => [
  ...handshakeRows(handshakes),
  ...TLS_KEYS.map((key) =>
    offloadRow(
      handshakes.find((rate) => rate.key === key),
      key,
    ),
  ),
]

const ownProgramRows = (ownProgram: OwnProgram): ReadonlyArray<Row> => [
  [
    'hsmlab run -- true',
    `${millis(ownProgram.runMillis)}; an empty Node process ${millis(ownProgram.emptyNodeMillis)}`,
  ],
  ['From a saved state to ready', millis(ownProgram.fromStateMillis)],
  [
    'Reset to a checkpoint',
    `${millis(ownProgram.resetMillis)}; a temporary instance ${millis(ownProgram.temporaryResetMillis)}`,
  ],
  ['Reset between two tests', millis(ownProgram.kitResets.emptyMillis)],
  [
    'Reset after a test without HSMs',
    `no call ${millis(ownProgram.kitResets.afterNoCallMillis)}; standard KMS keys ${millis(ownProgram.kitResets.afterKmsMillis)}`,
  ],
  [
    `Reset with ${whole(ownProgram.kitResets.keys)} keys`,
    `HSM keys ${millis(ownProgram.kitResets.hsmKeysMillis)}; KMS keys ${millis(ownProgram.kitResets.kmsKeysMillis)}`,
  ],
  [
    'chaos explore, a program of 0.1 s',
    `${whole(ownProgram.exploreRunsPerMinute)} runs a minute with ${ownProgram.exploreJobs} jobs`,
  ],
]

const replayRow = ({ mixed, sessions, keys, events }: ReplaySpeed): Row => [
  'Replay with every integrity check',
  `${whole(mixed)} events/s, one in ten with a key; ${whole(sessions)} of sessions alone, ${whole(keys)} of keys alone (logs of ${whole(events)})`,
]

const publishRow = ({ single, inRuns, runEvents }: PublishRate): Row => [
  'Events that the feed takes, synced',
  `${whole(single)}/s one by one, ${whole(inRuns)}/s in runs of ${runEvents}`,
]

const historyRow = (history: KeyHistorySpeed): Row => [
  `A key's history among ${whole(history.events)} events`,
  `${whole(history.millis)} ms and ${mebibytes(history.peakBytes)}, with ${whole(history.uses)} uses of the key`,
]

const measureRows = (figures: Figures): ReadonlyArray<Row> => [
  ...(figures.rates === undefined
    ? []
    : [setbacksRow(figures.rates), halfLoadRow(figures.halfLoad), networkRow(figures.network)]),
  ...ifMeasured(figures.client, clientRows).flat(),
  ...ifMeasured(figures.handshakes, tlsRows).flat(),
  ...ifMeasured(figures.readyMillis, ({ first, again }) => [
    'Start to ready',
    `${millis(first)} the first time, ${millis(again)} again`,
  ]),
  ...ifMeasured(figures.ownProgram, ownProgramRows).flat(),
  ...lossRows(figures),
  ...ifMeasured(figures.replay, replayRow),
  ...ifMeasured(figures.listing, listingRow),
  ...ifMeasured(figures.resuming, ({ events, newEvents, smallMillis, millis: large, listMillis, pagesMillis }) => [
    [
      `Resuming after ${whole(events)} events`,
      `${whole(large)} ms for ${newEvents} new ones, ratio ${(large / smallMillis).toFixed(2)} to a tenth of the history`,
    ],
    [
      'Catching up over HTTP',
      `${whole(pagesMillis)} ms, events --json ${whole(listMillis)} ms, ratio ${(pagesMillis / listMillis).toFixed(2)}`,
    ],
  ]).flat(),
  ...ifMeasured(figures.growth, growthRow),
  ...ifMeasured(figures.report, ({ keys, reportMillis, replayMillis }) => [
    `Audit report on ${whole(keys)} keys`,
    `${whole(reportMillis)} ms, replay ${whole(replayMillis)} ms, ratio ${(reportMillis / replayMillis).toFixed(2)}`,
  ]),
  ...ifMeasured(figures.idle, idleRow),
  ...ifMeasured(figures.memoryPerThousandKeysBytes, (bytes) => [
    'Live memory',
    `${mebibytes(bytes)} per 1,000 keys on three HSMs`,
  ]),
  ...ifMeasured(figures.publish, publishRow),
  ...ifMeasured(figures.largeCluster, largeRow),
]

const figureTable = (title: string, rows: ReadonlyArray<Row>): ReadonlyArray<string> =>
  rows.length === 0 ? [] : [textTable([[title, 'FIGURE'], ...rows])]

const wideTable = (header: Row, rows: ReadonlyArray<Row> | undefined): ReadonlyArray<string> =>
  rows === undefined ? [] : [textTable([header, ...rows])]

/** Formats the results of the sections that have run. */
export const figuresText = (figures: Figures): string => {
  const { machine, rounds, secondsEach, rates, distributed, story, counting, kms, s3, databases, manyKeys } = figures
  const auditRows = [...ifMeasured(story, historyRow), ...ifMeasured(counting, (cost) => countingRow(cost, rates))]
  return [
    ...wideTable(HEADER, rates?.map(row)),
    ...figureTable('MEASURE', measureRows(figures)),
    ...ifMeasured(figures.breadth, breadthTables).flat(),
    ...ifMeasured(distributed, distributedTable),
    ...figureTable('AUDIT', auditRows),
    ...wideTable(KMS_HEADER, kms?.map(kmsRow)),
    ...wideTable(S3_HEADER, s3?.map(s3Row)),
    ...wideTable(DATABASE_HEADER, databases?.map(databaseRow)),
    ...wideTable(MANY_KEYS_HEADER, manyKeys?.map(manyKeysRow)),
    `${machineText(machine)} Medians of ${rounds} × ${secondsEach} s;\n` +
      'all targets and the load generator on this one machine, one target at a time.',
  ].join('\n\n')
}
