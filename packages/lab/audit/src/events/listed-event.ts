import { SESSION_KEYS } from '@hsmlab/client-proxy/key-uses'
import type { KeyNames, NamedKey } from './key-names.ts'
import type { Description, EventLine, KeyId, LineContext } from './lines/line.ts'
import type { LogEntry } from './log-decoder.ts'

/** An event as it may be printed. `atMicros` is on the Region's clock. `keys` are all keys that take part in it. */
export type ListedEvent = Omit<LogEntry, 'at' | 'event' | 'sightings' | 'labels' | 'counted'> &
  Readonly<{ /** The place after this event. */ cursor: string }> &
  Readonly<{ atMicros: number; type: string; description: Description; keys: ReadonlyArray<NamedKey> }> &
  Readonly<{ /** More than one cluster existed at the event, or that is unknown. */ hasSeveralClusters?: boolean }>

/** A key as the description of an event names it. */
export const namedKeyText = ({ id, names }: NamedKey): string =>
  id.startsWith('arn:')
    ? [id.slice(id.indexOf('/') + 1), ...names.map((alias) => `(${alias})`)].join(' ')
    : [id, ...names.map((label) => `"${label}"`)].join(' ')

/** Applies an event to `names`, and describes it. */
export const listedEvent = (
  entry: LogEntry,
  { describe }: EventLine,
  names: KeyNames,
  inRegion: LineContext['inRegion'],
  remark?: string,
): Omit<ListedEvent, 'cursor'> => {
  const { log, position, at, event, reference, clusterId, zone, by } = entry
  const keys = new Map(names.apply(entry).map((key) => [key, names.named(key, clusterId)]))
  const keyText = (key: KeyId): string => {
    if (key === SESSION_KEYS) return event.type === 'KeyUsed' ? 'session keys' : ''
    const named = keys.getOrInsertComputed(key, () => names.named(key, clusterId))
    return namedKeyText(named)
  }
  const plain = describe(event, { keyText, inRegion, at, clusterId, by, replaced: entry.sightings?.[0]?.replaced })
  const description = remark === undefined ? plain : { ...plain, text: plain.text + remark }
  const [atMicros, type] = [inRegion(at), event.type]
  return { log, position, atMicros, type, description, keys: [...keys.values()], reference, clusterId, zone, by }
}
