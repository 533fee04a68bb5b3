import * as E from 'fp-ts/lib/Either.js'
import { OPERATOR_LOG, type RecordedFault, type RecordedOutage, SOURCE_LABELS } from '@hsmlab/operator-api'
import { effectsText, faultEndText, type JournalState, keyOf, secondsText } from '@hsmlab/operator/journal'
import { timeText } from '../format.ts'
import { NO_FAULT_RECORD } from '../replay/fault-history.ts'
import type { Table } from './action-tables.ts'
import { type AuditPeriod, unobservedIn } from './period.ts'

/** Times are microseconds. An open row has no `toMicros`. `end`: the real end was `earlier`, or is `unknown`. */
type Row = Readonly<{
  kind: 'Fault' | 'Outage' | 'Not observed'
  fromMicros: number
  toMicros: number | undefined
  isStartUnknown?: boolean | undefined
  end?: 'earlier' | 'unknown' | undefined
  /** A restart has no end of its own. Its outage has the duration. */
  isInstantaneous?: boolean
  what: string
  detail: string
}>

const ofFault = ({ id, text, source, sinceMicros, endedMicros, end }: RecordedFault): Row => ({
  kind: 'Fault',
  fromMicros: sinceMicros,
  toMicros: endedMicros,
  isInstantaneous: end === undefined && endedMicros !== undefined,
  // Docker's faults outlast their scenario and the operator.
  end:
    source === 'docker' && end !== undefined && end !== 'healed'
      ? 'unknown'
      : end === 'restarted'
        ? 'earlier'
        : undefined,
  what: text,
  detail: `${id}, injected by ${SOURCE_LABELS[source]}${end === undefined ? '' : `; ${faultEndText(end, end === 'healed' ? undefined : source)}`}`,
})

const stages = (texts: ReadonlyArray<string>, separator: string): string =>
  texts.filter((text, index) => text !== texts[index - 1]).join(separator)

/** One row for all periods of an outage. */
const ofOutage = (periods: ReadonlyArray<RecordedOutage>): ReadonlyArray<Row> =>
  periods.slice(-1).map(({ sinceMicros, toMicros, end, isStartUnknown, isEndUnknown, isIntermittent }) => ({
    kind: 'Outage',
    fromMicros: sinceMicros,
    toMicros,
    isStartUnknown,
    end: end === 'unobserved' ? 'unknown' : isEndUnknown && 'earlier',
    what: `${stages(
      periods.map(({ summary }) => summary),
      '; then ',
    )}${isIntermittent ? ', intermittently' : ''}`,
    detail: stages(periods.map(effectsText), ' Then: '),
  }))

/** The operator sees the whole instance again within this time after a gap. */
const RESUME_MICROS = 7_000_000

/** Release 0.9.0 did not mark the times that it could not know. Its records lack `sharedWith`. */
const withUnknownTimes = (outage: RecordedOutage, gaps: JournalState['unobserved']): RecordedOutage => {
  if (outage.sharedWith !== undefined) return outage
  const gapBefore = (micros = 0) =>
    gaps.find((gap) => gap.fromMicros > 0 && gap.fromMicros < micros && micros < gap.toMicros + RESUME_MICROS)
  return {
    ...outage,
    ...(gapBefore(outage.sinceMicros) && { isStartUnknown: true }),
    ...(gapBefore(outage.toMicros) && { isEndUnknown: true }),
  }
}

const rowsIn = ({ faults, outages, losses, unobserved }: JournalState): ReadonlyArray<Row> => {
  // The operator's own outages are among the gaps.
  const ofOthers = outages
    .filter((outage) => keyOf(outage) !== OPERATOR_LOG)
    .map((outage) => withUnknownTimes(outage, unobserved))
  return [
    ...faults.map(ofFault),
    ...[...Map.groupBy(ofOthers, (outage) => `${outage.sinceMicros} ${keyOf(outage)}`).values()].flatMap(ofOutage),
    ...losses.map(({ fromMicros, toMicros, why }): Row => ({
      kind: 'Not observed',
      fromMicros,
      toMicros,
      what: 'Records were lost.',
      detail: why,
    })),
  ]
}

const boundText = (micros: number, mayBeEarlier: boolean): string =>
  `${timeText(micros)}${mayBeEarlier ? ' or earlier' : ''}`

const cellsOf = ({
  kind,
  fromMicros,
  toMicros,
  isStartUnknown = false,
  isInstantaneous = false,
  end,
  what,
  detail,
}: Row): ReadonlyArray<string> => {
  const isKnown = toMicros !== undefined && !isStartUnknown && end === undefined
  const until = toMicros === undefined ? 'no end recorded' : boundText(toMicros, end === 'earlier')
  return [
    boundText(fromMicros, isStartUnknown),
    isInstantaneous ? '' : end === 'unknown' ? 'not observed' : until,
    isKnown && !isInstantaneous && kind !== 'Not observed' ? secondsText(toMicros - fromMicros) : '',
    kind,
    what,
    detail,
  ]
}

/** The faults, outages and blind periods of a report, in order of time. Left: why they are unknown. */
export const disruptionTable = (period: AuditPeriod): E.Either<string, Table> => {
  const { faultHistory, clock } = period
  if (E.isLeft(faultHistory)) return E.left(`INCOMPLETE: Faults and outages are unknown. ${faultHistory.left.message}`)
  if (faultHistory.right === undefined) return E.left(NO_FAULT_RECORD)
  const recorded = rowsIn(faultHistory.right).map((row) => ({
    ...row,
    fromMicros: clock.fromMachine(row.fromMicros),
    toMicros: row.toMicros && clock.fromMachine(row.toMicros),
  }))
  const gaps = unobservedIn(period).map(({ why, ...gap }): Row => ({
    ...gap,
    kind: 'Not observed',
    what: why,
    detail: '',
  }))
  const { stoppedMicros } = period.verified.operator ?? {}
  const rest: ReadonlyArray<Row> =
    stoppedMicros === undefined || gaps.some(({ fromMicros }) => fromMicros === stoppedMicros)
      ? []
      : [
          {
            kind: 'Not observed',
            fromMicros: stoppedMicros,
            toMicros: undefined,
            what: 'The operator stopped, and the record ends.',
            detail: '',
          },
        ]
  const rows = [...recorded, ...gaps, ...rest]
    .filter(({ fromMicros, toMicros = Infinity }) => fromMicros < period.toMicros && toMicros >= period.fromMicros)
    .sort((a, b) => a.fromMicros - b.fromMicros)
  return E.right({
    title: 'Faults and outages',
    empty: 'no fault or outage on record',
    rest: 'To list them: hsmlab events --log operator',
    columns: ['From (UTC)', 'Until', 'Duration', 'Kind', 'What', 'Detail'],
    rows: rows.map(cellsOf),
  })
}
