import type { Fault, FaultTarget } from '@hsmlab/protocol/local'
import type { End } from './directory.ts'

const LINK_FAULTS = ['cut', 'flap', 'latency', 'loss', 'duplicate', 'reorder', 'alter', 'bandwidth'] as const
export type LinkFault = Extract<Fault, Readonly<{ fault: (typeof LINK_FAULTS)[number] }>>

export const isLinkFault = (fault: Fault): fault is LinkFault => LINK_FAULTS.some((name) => name === fault.fault)

const isIn = (end: End, places: ReadonlyArray<FaultTarget>): boolean => end.some((place) => places.includes(place))

/** Whether the fault, in its given direction, applies to messages from `sender` to `receiver`. */
const joins = ({ places, from }: LinkFault, sender: End, receiver: End): boolean =>
  isIn(sender, places) && (from === undefined ? !isIn(receiver, places) : isIn(receiver, from))

/** Whether a fault affects messages from `sender` to `receiver`. Messages inside one place have no faults. */
export const concerns = (fault: LinkFault, sender: End, receiver: End): boolean =>
  joins(fault, sender, receiver) || (fault.oneWay !== true && joins(fault, receiver, sender))
