import * as E from 'fp-ts/lib/Either.js'
import {
  type CallStart,
  type BegunCall,
  type CallRecord,
  type Input,
  requestId,
  type ServiceEvent,
} from '@hsmlab/aws-front'
import type { CauseOf } from '@hsmlab/event-sourcing'
import type { CloudTrail } from '../cloudtrail.ts'
import { CLOUDTRAIL } from '../delivery/put-file.ts'
import type { EventWriter } from '../events/event-writer.ts'
import { someWantsData } from '../trails/state.ts'
import { loggedMembers } from './members.ts'
import { isRead, recordOfEvent, type RecordsEnv, recordsOf } from './records-of.ts'
import { recordLine, type TrailRecord } from './trail-record.ts'

/** Records API calls, and the automatic actions of services. */
export interface Recorder {
  /**
   * Registers a call that is about to run. For a call that may change state, the result has the cause to store with its changes, from which
   * the record is recovered after a crash. The caller must call `record` afterwards.
   */
  readonly begin: (call: BegunCall) => CallStart | undefined
  /** Stores the record of a call. For a change, the promise resolves when the record is on the disk. */
  readonly record: (call: CallRecord) => Promise<void> | void
  /** Runs an automatic action of a service, and stores its record if `change` returns true. */
  readonly recordEvent: (event: ServiceEvent, change: (cause: CauseOf) => Promise<boolean>) => Promise<void>
}

/** The calls whose records are not on the disk yet, oldest first. Maps the event id to the length of the log when the call began. */
export type OpenCalls = Map<string, number>

/** Most decisions reply with the operation's output. */
const outputIn = ({ service, operation }: BegunCall, reply: unknown): Input | undefined =>
  typeof reply === 'object' && reply !== null && loggedMembers(service, operation, 'output', reply as Input) !== null
    ? (reply as Input)
    : undefined

export const recorder = (
  { log, events, now, wake }: CloudTrail,
  env: RecordsEnv,
  writer: EventWriter,
  open: OpenCalls,
): Recorder => {
  const isData = ({ service, operation = '' }: BegunCall | CallRecord): boolean =>
    service.trail?.data?.has(operation) === true

  const begin = (recordsFor: (eventId: string, reply: unknown) => ReadonlyArray<TrailRecord>): CallStart => {
    const [id, position] = [requestId(env.random), events.end()]
    open.set(id, position)
    const cause: CauseOf = (reply) => {
      const [oldest = position] = open.values()
      if (!open.has(id)) return undefined
      return { id, position, oldest, records: recordsFor(id, reply).map(recordLine).join('\n'), changes: [] }
    }
    return { eventId: id, cause }
  }

  return {
    begin: (call) => {
      if (isRead(call.service, call.operation) || (isData(call) && !someWantsData(log.state()))) return undefined
      return begin((eventId, reply) =>
        recordsOf(env, { ...call, eventId, outcome: E.right(outputIn(call, reply) ?? {}) }, now()),
      )
    },
    record: (call) => {
      const { service, operation, caller, eventId } = call
      if (operation === undefined || caller === undefined) return undefined
      // Only trails receive data events, so skip the record if no trail selects them.
      if (eventId === undefined && isData(call) && !someWantsData(log.state())) return undefined
      // Delivery's own calls do not trigger a delivery. They go into the next file.
      if (caller.identity.kind !== 'service' || caller.identity.name !== CLOUDTRAIL) wake()
      const written = eventId === undefined ? undefined : () => void open.delete(eventId)
      const atMicros = now()
      const lines = recordsOf(env, call, atMicros).map(recordLine)
      return writer.add({ lines, atMicros }, !isData(call) && !isRead(service, operation), written)
    },
    recordEvent: async (event, change) => {
      const { eventId, cause } = begin((id) => [recordOfEvent(event, id, now())])
      const written = (): void => void open.delete(eventId)
      if (!(await change(cause))) return written()
      wake()
      const atMicros = now()
      return writer.add({ lines: [recordLine(recordOfEvent(event, eventId, atMicros))], atMicros }, true, written)
    },
  }
}
