import type { HISTORY_METHODS } from '@hsmlab/operator-api'

/** The one message to the process that reads a history. The process prints the result, or `{ error }`, as JSON. */
export type HistoryRequest = Readonly<{
  dataDirectory: string
  method: keyof typeof HISTORY_METHODS | 'sign'
  params: object
}>

/** Sent by that process when it throws. */
export type HistoryCrash = Readonly<{ crash: string }>

/** A command waits for these requests before it acts, so they do not queue behind the others. */
export const isUrgent = (method: HistoryRequest['method']): boolean =>
  method === 'faultLosses' || method === 'clockLosses'
