/**
 * The timestamps of a request in an HSM, in milliseconds of its monotonic clock: received, decrypted, computation started and finished,
 * answered, sent.
 */
export type RequestTimes = Readonly<{
  receivedAt: number
  openedAt: number
  workingAt: number
  workedAt: number
  answeredAt: number
  sentAt: number
}>

/**
 * The operation code of a row that asks for the times of the next row. Its `requestId` is 0. The HSM sends them in a later
 * frame, in a reply with `requestId` 0 and this number as `ckr`.
 */
export const TIMES_ROW_OPERATION = 30
const FIELDS = ['receivedAt', 'openedAt', 'workingAt', 'workedAt', 'answeredAt', 'sentAt'] as const
const REQUEST_ID_SIZE = 4
const TIME_SIZE = 8

export const encodeRequestTimes = (requestId: number, times: RequestTimes): Uint8Array => {
  const body = new Uint8Array(REQUEST_ID_SIZE + FIELDS.length * TIME_SIZE)
  const view = new DataView(body.buffer)
  view.setUint32(0, requestId)
  for (const [i, field] of FIELDS.entries()) view.setFloat64(REQUEST_ID_SIZE + i * TIME_SIZE, times[field])
  return body
}

/** `undefined`: the body is malformed. */
export const decodeRequestTimes = (
  body: Uint8Array,
): Readonly<{ requestId: number; times: RequestTimes }> | undefined => {
  if (body.length !== REQUEST_ID_SIZE + FIELDS.length * TIME_SIZE) return undefined
  const view = new DataView(body.buffer, body.byteOffset, body.length)
  const at = (i: number): number => view.getFloat64(REQUEST_ID_SIZE + i * TIME_SIZE)
  const [receivedAt, openedAt, workingAt, workedAt, answeredAt, sentAt] = [at(0), at(1), at(2), at(3), at(4), at(5)]
  return {
    requestId: view.getUint32(0),
    times: { receivedAt, openedAt, workingAt, workedAt, answeredAt, sentAt },
  }
}
