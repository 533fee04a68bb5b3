import * as E from 'fp-ts/lib/Either.js'
import { strictRateLimit, type ServiceModel } from '@hsmlab/aws-front'
import {
  derivedKey,
  type HasCallService,
  type Opening,
  type RunningService,
  type ServiceEnv,
  serviceOn,
} from '@hsmlab/aws-kit'
import type { Cause } from '@hsmlab/event-sourcing'
import type { LogStorage } from '@hsmlab/event-store'
import { LENIENT, type RunMarker } from '@hsmlab/ports'
import { change, type CloudTrail, decided } from './cloudtrail.ts'
import { EVENTS_LOG } from './definition.ts'
import { deliveries, FAST, REAL } from './delivery/deliveries.ts'
import type { HasCompression } from './events/compression.ts'
import { eventReader } from './events/event-reader.ts'
import { type DroppedCalls, eventWriter } from './events/event-writer.ts'
import { markRun } from './events/mark-run.ts'
import { markingWrongClock } from './events/mark-wrong-clock.ts'
import { type CallQuery, newestCalls } from './events/newest-calls.ts'
import { noteLoss, openEvents } from './events/open-events.ts'
import { type AskCauses, recovery } from './events/recover-calls.ts'
import { MODEL } from './model.ts'
import { type OpenCalls, type Recorder, recorder } from './record/recorder.ts'
import { type UniqueId, userIdentities } from './record/user-identity.ts'
import { cloudTrailService, withLookupRate } from './service.ts'
import { historyLengthKnown } from './trails/state.ts'

export type CloudTrailEnv = ServiceEnv &
  HasCallService &
  HasCompression &
  Readonly<{
    storageOf: (log: string) => LogStorage
    uniqueId: UniqueId
    runMarker?: RunMarker
    /** The causes in the logs of the Region's other services. */
    causes: ReadonlyArray<Cause>
    controllerCauses: AskCauses
  }>

export type RunningCloudTrail = RunningService &
  Recorder &
  Readonly<{
    /** The newest records, or those before the `before` of an earlier page. */
    calls: (query: CallQuery) => ReturnType<typeof newestCalls>
  }>

export const models: ReadonlyArray<ServiceModel> = [MODEL]

/** "Working with CloudTrail event history". */
const LOOKUP_DELAY_MICROS = 15 * 60_000_000

/** Calls are recorded even while the log of trails is damaged. */
export const open = async (env: CloudTrailEnv, log: CloudTrail['log']): Opening<RunningCloudTrail> => {
  const { clock, random, engine, rootKey, now, uniqueId, callService, strictness = LENIENT, isRealTime = false } = env
  const causes = [...env.causes, ...log.causes()]
  const lengthKnown = causes.reduce((most, { position }) => Math.max(most, position), historyLengthKnown(log.state()))
  const opened = await openEvents(env, env.storageOf(EVENTS_LOG), { trails: log, lengthKnown })
  if (E.isLeft(opened)) return opened
  const events = opened.right
  const noteDropped = ({ calls, since }: DroppedCalls): Promise<boolean> => {
    const why = `The log could not be written, and ${calls} calls were dropped for want of memory.`
    return noteLoss(log, {
      why,
      batches: 0,
      fromMicros: since + now() - clock.wallMicros(),
      toMicros: now(),
      keptIn: '',
    })
  }
  const writer = eventWriter(env, events, noteDropped)
  const delivering = deliveries(() => cloudtrail, isRealTime ? REAL : FAST)
  const cloudtrail: CloudTrail = {
    env,
    log,
    events: eventReader(env, events),
    now,
    lookupDelayMicros: isRealTime ? LOOKUP_DELAY_MICROS : 0,
    strictness,
    callService,
    sealingKey: derivedKey(engine, rootKey, 'hsmlab cloudtrail sealing'),
    wake: delivering.wake,
  }
  const recordGap = await markRun(cloudtrail, env.runMarker, events.lastAt())
  const isAllWritten = async (): Promise<boolean> => (await recordGap()) && !writer.isFailing()
  const openCalls: OpenCalls = new Map()
  const recovering = recovery(cloudtrail, { log: events, writer }, openCalls)
  await recovering.from(async () => causes)
  const service = serviceOn(cloudtrail, cloudTrailService)

  return E.right({
    services: [withLookupRate(service, strictRateLimit(clock, strictness, 'lookup-rate'))],
    otherLogs: { [EVENTS_LOG]: events },
    flush: async () => {
      await writer.add({ lines: [], atMicros: 0 }, true)
      return isAllWritten()
    },
    ...recorder(
      cloudtrail,
      { random, identityOf: userIdentities(uniqueId) },
      markingWrongClock(cloudtrail, writer),
      openCalls,
    ),
    calls: (query) => newestCalls(cloudtrail.events, query),
    start: () => {
      delivering.wake()
      // Startup must not wait for an unreachable controller.
      void recovering.from(env.controllerCauses)
    },
    close: async () => {
      recovering.close()
      await delivering.close()
      await writer.close()
      if (await isAllWritten()) await env.runMarker?.remove()
      const length = cloudtrail.events.end()
      // Shutdown continues if this write fails. The previous length remains a valid lower bound.
      void (await change(cloudtrail, ({ historyLength }) =>
        decided(length > historyLength ? [{ type: 'HistoryClosed', length }] : [], undefined),
      ))
      await events.close()
    },
  })
}
