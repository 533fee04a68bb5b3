import { isoTimeText, type ListedEvent, pointText } from '@hsmlab/audit'
import { visible, visibleJson } from '@hsmlab/base'

/** Events are printed as they are read, so the columns have fixed widths. Longer values shift their own line. */
export const POINT_WIDTH = 20
export const TYPE_WIDTH = 22

/** An event for a pipe: one line with all columns. */
export const eventText = ({ atMicros, log, position, type, zone, description }: ListedEvent): string => {
  const columns = `${isoTimeText(atMicros)}  ${pointText(log, position).padEnd(POINT_WIDTH)}  ${type.padEnd(TYPE_WIDTH)}`
  return `${columns}  ${zone === undefined ? '' : `${zone}: `}${visible(description.text)}`
}

export const eventJson = (event: ListedEvent): string => {
  const { atMicros, log, position, type, description, keys, reference, clusterId, zone, by } = event
  return visibleJson(
    JSON.stringify({
      time: isoTimeText(atMicros),
      atMicros,
      log,
      position,
      point: pointText(log, position),
      reference,
      type,
      text: description.text,
      clusterId,
      availabilityZone: zone,
      by,
      keys: keys.map(({ id, names }) => ({ id, names })),
      data: description.data,
    }),
  )
}
