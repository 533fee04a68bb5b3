import { andList, isoTime } from '@hsmlab/base'
import {
  affectedText,
  faultArguments,
  type FaultEnd,
  type FaultSource,
  type RecordedOutage,
  SOURCE_LABELS,
} from '@hsmlab/operator-api'
import type { OperatorEvent } from './events.ts'

/** Formats a duration in microseconds. */
export const secondsText = (micros: number): string => `${Number((micros / 1e6).toFixed(1))} s`

/** How a fault ended. `source` is that of its heal, or `docker` for a fault that the operator cannot end. */
export const faultEndText = (end: FaultEnd, source: FaultSource | undefined): string => {
  switch (end) {
    case 'healed':
      return source === undefined ? 'healed' : `healed by ${SOURCE_LABELS[source]}`
    case 'expired':
      return 'expired'
    case 'abandoned':
      return source === 'docker'
        ? 'end unknown: its scenario disconnected before it reported a heal'
        : 'healed when its source disconnected'
    case 'reset':
      return 'ended by a reset'
    case 'stopped':
      return 'ended when hsmlab stopped'
    case 'restarted':
      return source === 'docker'
        ? 'end unknown: the operator started again before it heard of a heal'
        : 'ended by this start of the operator, or earlier'
  }
}

/** The calls that an outage affected, and the other outages that may have caused that. */
export const effectsText = ({ affected, sharedWith }: Pick<RecordedOutage, 'affected' | 'sharedWith'>): string => {
  if (affected.length === 0 || sharedWith?.length === 0) return affectedText(affected)
  const overlap =
    sharedWith === undefined
      ? 'Other outages may have added to these effects.'
      : `At the same time, ${andList(sharedWith)} had an outage too.`
  return `${overlap} ${affectedText(affected)}`
}

/** One plain line for an event. `timeText` gets microseconds on the machine's clock. */
export const operatorEventText = (event: OperatorEvent, timeText: (micros: number) => string = isoTime): string => {
  switch (event.type) {
    case 'ObservationBegan':
      return 'recording of faults and outages began; earlier ones have no record'
    case 'OperatorStarted':
      return event.isStartUnknown
        ? `operator started after an unrecorded stop; not observed since some time after ${timeText(event.fromMicros)}`
        : `operator started; not observed for ${secondsText(event.toMicros - event.fromMicros)}, since ${timeText(event.fromMicros)}`
    case 'OperatorStopped':
      return 'operator stopped; not observed from here on'
    case 'OperatorStalled':
      return `operator was paused or stalled; not observed for ${secondsText(event.toMicros - event.fromMicros)}, until ${timeText(event.toMicros)}`
    case 'ClockChanged':
      return `the machine's clock ${event.toMicros < event.fromMicros ? 'was set back' : 'jumped forward, or the machine slept,'} from ${timeText(event.fromMicros)} to ${timeText(event.toMicros)}`
    case 'FaultInjected': {
      const duration = event.forMillis === undefined ? '' : ` for ${secondsText(event.forMillis * 1000)}`
      return `fault ${event.id}: ${faultArguments(event.fault)}, injected by ${SOURCE_LABELS[event.source]}${duration}`
    }
    case 'FaultEnded':
      return `fault ${event.id}: ${faultArguments(event.fault)}, ${faultEndText(event.end, event.source)}`
    case 'OutageBegan':
    case 'OutageChanged': {
      const what = event.isIntermittent ? 'is intermittent' : event.type === 'OutageBegan' ? 'began' : 'changed'
      const verb = 'isStartUnknown' in event && event.isStartUnknown ? 'found, start not observed' : what
      return `outage ${verb}: ${event.summary}. ${effectsText(event)}`
    }
    case 'OutageEnded':
      if (event.isUnobserved) return `outage is not observed further, because the operator stopped: ${event.summary}`
      if (event.isEndUnknown) return `outage is over, end not observed: ${event.summary}`
      if (event.isStartUnknown) return `outage ended after an unknown time: ${event.summary}`
      return `outage ended after ${secondsText(event.toMicros - event.fromMicros)}: ${event.summary}`
    case 'RecordLost':
      return 'damaged record removed by a repair'
    case 'RecordsLost': {
      const from = event.fromMicros === 0 ? 'before' : `between ${timeText(event.fromMicros)} and`
      const kept = event.keptIn === '' ? '' : ` The damaged files are in ${event.keptIn}.`
      return `Faults and outages ${from} ${timeText(event.toMicros)} may be missing. ${event.why}${kept}`
    }
  }
}
