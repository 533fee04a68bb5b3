import { type Rate, median, sumSetbacks, type TargetRate } from './figures.ts'
import { type Load, type LoadGenerator, type Mode, NAMES, type Operation, type Target } from './load.ts'
import { warmUp } from './warm-up.ts'

const TARGETS = [
  'embedded',
  'ownModule',
  'temporary',
  'softHsm',
  'softHsmInProcess',
  'overNats',
  'ownModuleOverNats',
] as const
type TargetName = (typeof TARGETS)[number]

/** The measured targets. `ownModule` is the embedded instance through our own PKCS#11 module. `temporary` uses that module too. */
export type Targets = Readonly<Record<TargetName, Target | undefined>>

type LoadsByTarget = Readonly<Partial<Record<TargetName, ReadonlyArray<Load>>>>

export type Rounds = Readonly<{ rounds: number; millis: number; rows: ReadonlyArray<Row> }>

type Row = readonly [Operation, Mode, number]

export const ALL_ROWS: ReadonlyArray<Row> = [
  ['info', 'threads', 1],
  ['ecdsa', 'threads', 1],
  ['ecdsa', 'threads', 4],
  ['ecdsa', 'threads', 8],
  ['ecdsa', 'processes', 8],
  ['rsa', 'threads', 1],
  ['rsa', 'threads', 4],
  ['rsa', 'threads', 8],
  ['hmac', 'threads', 1],
  ['gcm', 'threads', 1],
  ['find', 'threads', 1],
  ['session-key', 'threads', 1],
  ['token-pair', 'threads', 1],
  ['login', 'threads', 1],
]
export const QUICK_ROWS: ReadonlyArray<Row> = [
  ['info', 'threads', 1],
  ['ecdsa', 'threads', 1],
  ['ecdsa', 'threads', 8],
  ['rsa', 'threads', 1],
]

/** The targets whose code a just-in-time compiler must see before it runs at full speed. */
const WARMED_UP: ReadonlyArray<TargetName> = ['embedded', 'ownModule', 'temporary', 'overNats', 'ownModuleOverNats']

/** Fewer calls suffice if all three HSMs run each of them, or if OpenSSL takes most of their time. */
const WARM_UP_CALLS: Partial<Record<Operation, number>> = { rsa: 500, 'token-pair': 500, login: 1000 }

const middle = (loads: ReadonlyArray<Load>): TargetRate => ({
  perSecond: median(loads.map(({ perSecond }) => perSecond)),
  p50Micros: median(loads.map(({ p50Micros }) => p50Micros)),
  p99Micros: median(loads.map(({ p99Micros }) => p99Micros)),
  ...sumSetbacks(loads),
})

const ratios = (own: ReadonlyArray<Load>, other: ReadonlyArray<Load>): ReadonlyArray<number> =>
  own.map(({ perSecond }, round) => perSecond / (other[round]?.perSecond ?? Number.NaN))

/** p11-kit's client library of Debian 12 does not support GCM. */
const passes = (operation: Operation, { module }: Target): boolean => operation !== 'gcm' || module !== undefined

const measureRow = async (
  load: LoadGenerator,
  targets: Targets,
  { rounds, millis }: Rounds,
  [operation, mode, workers]: Row,
): Promise<Rate> => {
  const measured = TARGETS.flatMap((name) => {
    const target = targets[name]
    return target !== undefined && passes(operation, target) ? [{ name, target, loads: [] as Load[] }] : []
  })
  const run = (target: Target, length = millis): Promise<Load> => load.run(target, operation, mode, workers, length)
  for (const { name, target } of measured) {
    if (WARMED_UP.includes(name))
      await warmUp(async (step) => (await run(target, step)).perSecond, WARM_UP_CALLS[operation])
  }
  for (let round = 0; round < rounds; round += 1) {
    // The targets take turns in short rounds, so that changes of the machine's speed affect all of them.
    for (const { target, loads } of measured) loads.push(await run(target))
  }
  const { embedded, ownModule, temporary, softHsm, softHsmInProcess, overNats, ownModuleOverNats }: LoadsByTarget =
    Object.fromEntries(measured.map(({ name, loads }) => [name, loads]))
  const compared = (loads: ReadonlyArray<Load>) => softHsm && { ratio: median(ratios(loads, softHsm)) }
  return {
    operation,
    mode,
    workers,
    ...(embedded && { embedded: middle(embedded) }),
    ...(ownModule && { ownModule: { ...middle(ownModule), ...compared(ownModule) } }),
    ...(temporary && { temporary: middle(temporary) }),
    ...(softHsm && { softHsm: { ...middle(softHsm), ratio: median(ratios(embedded ?? [], softHsm)) } }),
    ...(softHsmInProcess && { softHsmInProcess: middle(softHsmInProcess) }),
    ...(overNats && { overNats: middle(overNats) }),
    ...(ownModuleOverNats && { ownModuleOverNats: { ...middle(ownModuleOverNats), ...compared(ownModuleOverNats) } }),
  }
}

/** Creates the keys on every target, then measures row by row. Each row begins with a warm-up. */
export const measureRates = async (
  load: LoadGenerator,
  targets: Targets,
  rounds: Rounds,
  say: (text: string) => void,
): Promise<ReadonlyArray<Rate>> => {
  for (const target of [targets.embedded, targets.temporary, targets.softHsm, targets.overNats]) {
    if (target !== undefined) await load.makeKeys(target)
  }
  const rates: Rate[] = []
  for (const row of rounds.rows) {
    const [operation, mode, workers] = row
    say(`${NAMES[operation]}, ${workers} ${workers === 1 ? mode.replace(/e?s$/, '') : mode} …\n`)
    rates.push(await measureRow(load, targets, rounds, row))
  }
  return rates
}
