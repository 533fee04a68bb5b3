import { type Fault, type FaultTarget, type FaultWith, isFaultWith } from '@hsmlab/operator-api'
import type { End } from './directory.ts'

export type LinkFault = FaultWith<{ group: 'network' }>

export const isLinkFault = (fault: Fault): fault is LinkFault => isFaultWith(fault, 'group', 'network')

const isIn = (end: End, places: ReadonlyArray<FaultTarget>): boolean => end.some((place) => places.includes(place))

/** Whether the fault, in its given direction, applies to messages from `sender` to `receiver`. */
const joins = ({ places, from }: LinkFault, sender: End, receiver: End): boolean =>
  isIn(sender, places) && (from === undefined ? !isIn(receiver, places) : isIn(receiver, from))

/** Whether a fault affects messages from `sender` to `receiver`. Messages inside one place have no faults. */
export const concerns = (fault: LinkFault, sender: End, receiver: End): boolean =>
  joins(fault, sender, receiver) || (fault.oneWay !== true && joins(fault, receiver, sender))
