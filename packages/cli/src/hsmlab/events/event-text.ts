import { isoTimeText, type ListedEvent, pointText } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'

/** Events are printed as they are read, so the columns have fixed widths. Longer values shift their own line. */
export const POINT_WIDTH = 20
export const TYPE_WIDTH = 22

/** An event for a pipe: one line with all columns. */
export const eventText = ({ atMicros, log, position, type, zone, description }: ListedEvent): string => {
  const columns = `${isoTimeText(atMicros)}  ${pointText(log, position).padEnd(POINT_WIDTH)}  ${type.padEnd(TYPE_WIDTH)}`
  return `${columns}  ${zone === undefined ? '' : `${zone}: `}${visible(description.text)}`
}
