import * as E from 'fp-ts/lib/Either.js'
import type { Callers } from './breadth-callers.ts'
import {
  BREADTH_OPERATIONS,
  type BreadthCase,
  CALLER_NAMES,
  type CallerName,
  DEFAULT_BASELINES,
} from './breadth-cases.ts'
import { type BreadthRow, median } from './figures.ts'
import { warmUp } from './warm-up.ts'

type Rounds = Readonly<{ rounds: number; millis: number }>
/** The times of one caller's rounds in microseconds, or why it has none. */
type Times = E.Either<string, ReadonlyArray<number>>

const measureCase = async (
  callers: Callers,
  [operation, size, clients, baselines = DEFAULT_BASELINES]: BreadthCase,
  { rounds, millis }: Rounds,
): Promise<ReadonlyArray<BreadthRow>> => {
  const times = new Map<CallerName, Times>()
  const timesOf = (name: CallerName): Times => times.get(name) ?? E.right([])
  const takeTurn = async (name: CallerName): Promise<void> => {
    const before = timesOf(name)
    if (E.isLeft(before)) return
    let turn = await callers[name](operation, size, millis)
    // On a busy machine, an HSM can appear to be lost for a moment.
    if (E.isLeft(turn)) turn = await callers[name](operation, size, millis)
    times.set(name, E.isLeft(turn) ? turn : E.right([...before.right, turn.right]))
  }

  // The first turn of each caller is its warm-up, and shows whether it can perform the operation.
  let [baseline] = baselines
  for (baseline of baselines) {
    await takeTurn(baseline)
    if (E.isRight(timesOf(baseline))) break
  }
  for (const client of clients) await takeTurn(client)
  for (let round = 0; round < rounds; round += 1) {
    for (const name of [baseline, ...clients]) await takeTurn(name)
  }

  const microsOf = (name: CallerName) => E.map((all: ReadonlyArray<number>) => median(all.slice(1)))(timesOf(name))
  return clients.map((client): BreadthRow => {
    const [row, own] = [{ operation, size, client }, microsOf(client)]
    if (E.isLeft(own)) return { ...row, notMeasured: own.left }
    const micros = own.right
    const other = microsOf(baseline)
    return E.isLeft(other)
      ? { ...row, micros, notMeasured: `no baseline from ${CALLER_NAMES[baseline]}: ${other.left}` }
      : { ...row, micros, baseline, baselineMicros: other.right, costRatio: micros / other.right }
  })
}

/** Measures each case through its clients and its baseline in turn. Returns the rows with the worst ratio first. */
export const measureBreadth = async (
  callers: Callers,
  cases: ReadonlyArray<BreadthCase>,
  rounds: Rounds,
  say: (text: string) => void,
): Promise<ReadonlyArray<BreadthRow>> => {
  for (const client of new Set(cases.flatMap(([, , clients]) => clients))) {
    // A client that fails ends its warm-up. Its rows report the reason.
    await warmUp(async (step) => {
      const micros = await callers[client]('hmac', 32, step)
      return E.isLeft(micros) ? Infinity : 1e6 / micros.right
    })
  }
  const rows: BreadthRow[] = []
  for (const each of cases) {
    if (each[0] !== rows.at(-1)?.operation) say(`${BREADTH_OPERATIONS[each[0]]} …\n`)
    rows.push(...(await measureCase(callers, each, rounds)))
  }
  return rows.sort((a, b) => (b.costRatio ?? 0) - (a.costRatio ?? 0))
}
