import * as E from 'fp-ts/lib/Either.js'
import { readTimestamp } from '@hsmlab/aws-front'
import { parseJson } from '@hsmlab/base'
import type { Cause } from '@hsmlab/event-sourcing'
import type { CloudTrail } from '../cloudtrail.ts'
import type { OpenCalls } from '../record/recorder.ts'
import { recordLine, type TrailRecord } from '../record/trail-record.ts'
import type { EventReader } from './event-reader.ts'
import type { EventWriter } from './event-writer.ts'
import { type EventsLog, pad } from './open-events.ts'

type WriteContext = Readonly<{ log: EventsLog; writer: Pick<EventWriter, 'write'> }>

/**
 * The records stored in a cause, flagged as recovered. Their `responseElements` may be missing, so the ids of the changed resources are
 * added.
 */
const recordsIn = ({ records, changes }: Cause): ReadonlyArray<TrailRecord> =>
  records.split('\n').map((line) => {
    const record = parseJson(line) as unknown as TrailRecord
    return { ...record, additionalEventData: { ...record.additionalEventData, hsmlabRecovered: changes } }
  })

/**
 * Writes the records of calls whose changes reached a service's log, but which are missing from the history because of a crash. Returns
 * their number, or `undefined` if the history cannot be read or written now.
 */
const recoverCalls = async (
  events: EventReader,
  { log, writer }: WriteContext,
  causes: ReadonlyArray<Cause>,
): Promise<number | undefined> => {
  const missing = new Map(causes.map((cause) => [cause.id, cause]))
  const first = causes.reduce((least, { position }) => Math.min(least, position), events.end())
  const read = await events.forwards(first, ({ text }) => {
    for (const [, id = ''] of text.matchAll(/"eventID":"([^"]+)"/g)) missing.delete(id)
    return missing.size > 0
  })
  if (E.isLeft(read)) return undefined
  for (const cause of missing.values()) {
    // The next start searches for the record from the cause's position on, even if the history was lost meanwhile.
    if (!(await pad(log, cause.position))) return undefined
    const records = recordsIn(cause)
    // Lookups find a batch by its time.
    if (!(await writer.write(records.map(recordLine), readTimestamp(records[0]?.eventTime ?? '')))) return undefined
  }
  return missing.size
}

/**
 * Asks a service for the API calls that changed its log, but whose CloudTrail records a crash may have lost. Resolves to `undefined` if the
 * service is unreachable.
 */
export type AskCauses = () => Promise<ReadonlyArray<Cause> | undefined>

const RETRY_MILLIS = 1000

export interface Recovery {
  /** Recovers the calls of these causes. Resolves after the first attempt, and retries in the background until it succeeds. */
  readonly from: (ask: AskCauses) => Promise<void>
  readonly close: () => void
}

export const recovery = ({ env, events, wake }: CloudTrail, writing: WriteContext, open: OpenCalls): Recovery => {
  const retries = new Map<string, () => void>()
  let [count, isClosed] = [0, false]

  const attempt = async (name: string, ask: AskCauses): Promise<void> => {
    const causes = await ask()
    if (isClosed) return
    const ended = causes?.filter(({ id }) => !open.has(id))
    const calls = ended && (await recoverCalls(events, writing, ended))
    if (calls === undefined) {
      if (!isClosed)
        retries.set(
          name,
          env.clock.after(RETRY_MILLIS, () => void attempt(name, ask)),
        )
      return
    }
    open.delete(name)
    if (calls === 0) return
    env.logger.log('warn', 'CloudTrail: recovered the records of calls that a crash cut off', { calls })
    wake()
  }

  return {
    from: (ask) => {
      const name = `recovery ${(count += 1)}`
      // Until recovery is done, a new cause must not claim that all earlier calls are recorded.
      open.set(name, 0)
      return attempt(name, ask)
    },
    close: () => {
      isClosed = true
      for (const cancel of retries.values()) cancel()
    },
  }
}
