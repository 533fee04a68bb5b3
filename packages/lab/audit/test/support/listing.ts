import { listEventsIn } from '../../src/events/list-events.ts'
import type { ListedEvent } from '../../src/events/listed-event.ts'
import type { EventFilter } from '../../src/events/selection.ts'
import type { Logs } from '../../src/logs/log-source.ts'

export const collector = () => {
  const [events, notes]: [ListedEvent[], string[]] = [[], []]
  const output = {
    event: (event: ListedEvent) => void events.push(event),
    note: (note: string) => void notes.push(note),
    flush: async () => true,
  }
  return { events, notes, output }
}

export const listing = async (logs: Logs, filter: EventFilter = {}) => {
  const { events, notes, output } = collector()
  const result = await listEventsIn(logs, filter, output)
  return {
    result,
    events,
    notes,
    types: events.map(({ type }) => type),
    texts: events.map((each) => each.description.text),
  }
}
