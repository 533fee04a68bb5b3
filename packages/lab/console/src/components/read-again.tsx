import type { JSX } from 'preact'
import { regionClock } from '../region-time.ts'
import type { AnswerState } from '../use-answer.ts'

/** The button of a response that does not follow the instance, with the time of that response. */
export const ReadAgain = ({
  isReading,
  readMicros,
  askAgain,
}: Omit<AnswerState<unknown>, 'answer' | 'problem' | 'state'>): JSX.Element => (
  <span>
    <button type="button" onClick={askAgain} disabled={isReading}>
      Read again
    </button>{' '}
    {readMicros !== undefined && <small class="f">{`Read at ${regionClock(readMicros)}`}</small>}
  </span>
)
