import { visibleJson } from '@hsmlab/base'
import { isoTimeText } from '../replay/broken-text.ts'
import { pointText } from '../replay/history-point.ts'
import type { ListedEvent } from './listed-event.ts'

/** An event as `hsmlab events --json` and the HTTP API give it. */
export const eventJson = (event: ListedEvent): string => {
  const { atMicros, log, position, type, description, keys, reference, clusterId, zone, by, cursor } = event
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
      cursor,
    }),
  )
}
