import * as t from 'io-ts'
import { flagParam, numberParam, textParam } from '../faults/fault-params.ts'
import { KEY_HISTORY_PARAMS } from '../methods/history-methods.ts'

const isText = (value: unknown): value is string => typeof value === 'string' && value !== ''

const isStart = (value: unknown): value is string =>
  value === 'now' || (isText(value) && /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(value))

export const EVENTS_PARAMS = {
  after: textParam('CURSOR', 'the cursor of the last event or page', isText),
  from: textParam('TIME', 'now, or a time such as 2026-05-17T09:00:00Z, for a request without a cursor', isStart),
  log: textParam('LOGS', 'logs or zones, separated by commas, or hsm for all HSMs', isText),
  type: textParam('TYPES', 'types of events, separated by commas', isText),
  key: KEY_HISTORY_PARAMS.name,
  all: flagParam('include routine events'),
  limit: numberParam('COUNT', 'the most events in the page [1000]', 1, 10_000),
  waitMillis: numberParam('MILLIS', 'how long to wait for a new event [0]', 0, 60_000),
} as const

export type EventsQuery = Readonly<{
  [Name in keyof typeof EVENTS_PARAMS]?: t.TypeOf<(typeof EVENTS_PARAMS)[Name]['codec']>
}>

export const EventPage = t.strict({
  events: t.readonlyArray(t.UnknownRecord),
  cursor: t.string,
  hasMore: t.boolean,
  unavailable: t.readonlyArray(t.strict({ log: t.string, code: t.string, message: t.string })),
  notes: t.readonlyArray(t.string),
})
