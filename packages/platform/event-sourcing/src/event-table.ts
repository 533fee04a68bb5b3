import type * as t from 'io-ts'
import type { Message } from '@hsmlab/base'
import { type FactCodec, factCodec } from './fact.ts'
import { eventCodec, type Upcast, versioned } from './versioned.ts'

/** The current codec of each event of a log, by event type. */
type EventTable = Readonly<Record<string, t.Mixed>>

export type EventOf<Table extends EventTable, Type extends keyof Table = keyof Table> = Type extends string
  ? Message<Type, t.TypeOf<Table[Type]>>
  : never

export type TableFacts<Event> = FactCodec<Event> &
  Readonly<{
    /** The current version of each event type. */
    versions: ReadonlyMap<string, number>
  }>

/**
 * The codec of a log's facts. `upcasts` has the old versions of an event, oldest first. The current version follows them, or is 1. `name`
 * appears in the errors for malformed records.
 */
export const tableFacts = <Table extends EventTable>(
  name: string,
  table: Table,
  upcasts?: Readonly<Partial<Record<keyof Table, ReadonlyArray<Upcast>>>>,
): TableFacts<EventOf<Table>> => {
  const codecs = Object.entries(table).map(([type, codec]) => {
    const old = upcasts?.[type] ?? []
    return versioned<string, object>(type, old.length + 1, codec, old)
  })
  const facts = factCodec(name, eventCodec(codecs)) as unknown as FactCodec<EventOf<Table>>
  return { ...facts, versions: new Map(codecs.map(({ type, version }) => [type, version])) }
}
