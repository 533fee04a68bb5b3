import { headers, type MsgHdrs } from '@nats-io/transport-node'

const HEADER = 'Hsmlab-Run'
const RUN = /^(0|[1-9]\d{0,15})-(0|[1-9]\d{0,15})$/

/** The positions that a message carries, `from` to `to` inclusive. */
export type PositionRange = Readonly<{ from: number; to: number }>

export const runHeader = ({ from, to }: PositionRange): MsgHdrs => {
  const messageHeaders = headers()
  messageHeaders.set(HEADER, `${from}-${to}`)
  return messageHeaders
}

/** Reads the run from a message's headers. Returns `undefined` if they are invalid. */
export const readRun = (found: MsgHdrs | undefined): PositionRange | undefined => {
  const [, first, last] = RUN.exec(found?.get(HEADER) ?? '') ?? []
  const from = Number(first)
  const to = Number(last)
  return Number.isSafeInteger(from) && Number.isSafeInteger(to) && from <= to ? { from, to } : undefined
}
