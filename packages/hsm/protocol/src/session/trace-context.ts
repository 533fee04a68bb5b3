/** Trace-id and parent-id of W3C Trace Context, in hexadecimal: 32 and 16 digits. */
export type CarriedContext = Readonly<{ traceId: string; spanId: string }>

/**
 * The operation code of a row with the trace context of the next row. Its `requestId` is 0. HSMs do not answer it, and
 * skip it if they do not know it.
 */
export const TRACE_ROW_OPERATION = 31
const TRACE_ID_SIZE = 16
const SPAN_ID_SIZE = 8
export const TRACE_CONTEXT_SIZE = TRACE_ID_SIZE + SPAN_ID_SIZE

export const encodeTraceContext = ({ traceId, spanId }: CarriedContext): Uint8Array =>
  Uint8Array.fromHex(traceId + spanId)

/** `undefined`: the body is malformed. */
export const decodeTraceContext = (body: Uint8Array): CarriedContext | undefined => {
  if (body.length !== TRACE_CONTEXT_SIZE) return undefined
  const hex = body.toHex()
  return { traceId: hex.slice(0, 2 * TRACE_ID_SIZE), spanId: hex.slice(2 * TRACE_ID_SIZE) }
}
