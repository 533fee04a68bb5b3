import type { CallResult, EventsQuery, HISTORY_METHODS } from '@hsmlab/operator-api'

/** The one message to the process that reads a history. The process prints the result, or `{ error }`, as JSON. */
export type HistoryRequest = Readonly<{
  dataDirectory: string
  method: keyof typeof HISTORY_METHODS | 'sign'
  params: object
}>

/** Sent by that process when it throws. */
export type HistoryCrash = Readonly<{ crash: string }>

/** The messages to and from the process that serves pages of events. */
export type FeedRequest = Readonly<{ id: number; query: EventsQuery }>
export type FeedReply = Readonly<{ id: number; page: Awaited<CallResult<string>> }>

/** A command waits for these requests before it acts, so they do not queue behind the others. */
export const isUrgent = (method: HistoryRequest['method']): boolean =>
  method === 'faultLosses' || method === 'clockLosses'
