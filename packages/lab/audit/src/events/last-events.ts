import type { EventOutput } from './event-reader.ts'
import type { ListedEvent } from './listed-event.ts'

/** Passes on only the last `count` of the events that exist at the start, and then each new one. Without `count`, it passes on all. */
export const lastEvents = (output: EventOutput, count: number | undefined): EventOutput => {
  if (count === undefined) return output
  let held: ListedEvent[] | undefined = []
  let place: string | undefined
  return {
    ...output,
    event: (event) => {
      if (held === undefined) output.event(event)
      else if (held.push(event) > 2 * count) held = held.slice(held.length - count)
    },
    flush: (cursor) => {
      place = cursor
      return output.flush(held === undefined ? cursor : undefined)
    },
    caughtUp: async () => {
      for (const event of held?.slice(Math.max(0, held.length - count)) ?? []) output.event(event)
      held = undefined
      await output.flush(place)
    },
  }
}

/** Ends a listing after `count` events, and leaves the cursor after the last of them. */
export const firstEvents = (output: EventOutput, count = Infinity): EventOutput => {
  let [left, place] = [count, undefined as string | undefined]
  return {
    ...output,
    event: (event) => {
      if (left-- <= 0) return
      output.event(event)
      place = event.cursor
    },
    flush: async (cursor) => (await output.flush(left < 0 ? place : cursor)) && left >= 0,
  }
}
