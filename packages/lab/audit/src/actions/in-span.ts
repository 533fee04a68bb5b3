import { isWithin, type Span } from '../replay/when.ts'
import type { Action } from './action.ts'

/** A count of uses belongs to every span that it overlaps. */
export const isInSpan = (span: Span, { atMicros, lastMicros = atMicros }: Action): boolean =>
  isWithin(span, atMicros, lastMicros - atMicros + 1)
