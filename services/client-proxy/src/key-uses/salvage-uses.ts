import * as E from 'fp-ts/lib/Either.js'
import type { Fact } from '@hsmlab/event-sourcing'
import {
  type AppendRefusal,
  describeOpenFailure,
  type LogOwner,
  LOSS_UNKNOWN,
  type OpenFailure,
  type RecordUnreadable,
  type SalvagedRecord,
  type SalvageEnv,
  salvageLog,
  writeLog,
} from '@hsmlab/event-store'
import type { DiskReplacement, HasClock } from '@hsmlab/ports'
import { COUNTING_BEGAN, RECORDING_BEGAN, type UseEvent, useFacts } from './events.ts'

type Env = SalvageEnv & HasClock & Readonly<{ replacement: DiskReplacement }>

const factOf = (record: SalvagedRecord | undefined): Fact<UseEvent> | undefined => {
  const fact = record?.sound === true ? useFacts.decode(record.payload) : undefined
  // Callers only need a timestamp, and have a fallback if there is none.
  return fact === undefined || E.isLeft(fact) ? undefined : fact.right
}

/** Returns a lower bound for the time of the uses in all later records. */
const beginningOf = (fact: Fact<UseEvent> | undefined): number => {
  if (fact?.event.type === 'KeyNotFound' || fact?.event.type === 'RequestMade') return fact.event.firstMicros
  return fact?.event.type === 'KeyUsed' ? fact.event.minuteMicros : (fact?.at ?? 0)
}

/**
 * Rebuilds a damaged log. Each intact record keeps its position, because references point to it. The loss is recorded in the new log before
 * it replaces the old log, so a crash cannot hide the loss. A repair that loses nothing adds no such record.
 */
export const salvageUses = async (
  env: Env,
  owner: LogOwner,
  damage: OpenFailure | RecordUnreadable,
): Promise<E.Either<OpenFailure | AppendRefusal, void>> => {
  const { replacement } = env
  const now = env.clock.wallMicros()
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return salvaged
  const { records, lost, isLossUnknown } = salvaged.right
  const begun = await replacement.begin()
  if (E.isLeft(begun)) return begun

  const began = useFacts.encode({ at: factOf(records.find(({ sound }) => sound))?.at ?? now, event: COUNTING_BEGAN })
  const payloads = records.map((record) => {
    if (record.sound) return record.payload
    return record.position === 0 ? began : useFacts.encode({ at: 0, event: { type: 'RecordLost' } })
  })
  if (payloads.length === 0) payloads.push(useFacts.encode({ at: now, event: RECORDING_BEGAN }))

  const why = describeOpenFailure(damage, owner.identity)
  const reused = `Earlier references from ${owner.identity}/${payloads.length - 1} on name other records now.`
  const firstLost = lost === 0 ? records.length : records.findIndex(({ sound }) => !sound)
  const after = isLossUnknown ? undefined : records[records.findLastIndex(({ sound }) => !sound) + 1]
  const loss = {
    why: isLossUnknown ? `${why} ${LOSS_UNKNOWN} ${reused}` : why,
    records: lost,
    fromMicros: beginningOf(factOf(records[firstLost - 1])),
    toMicros: factOf(after)?.at ?? now,
    keptIn: damage._tag === 'StoreMissing' ? '' : begun.right.keptIn,
  }
  if (lost > 0 || isLossUnknown) payloads.push(useFacts.encode({ at: now, event: { type: 'UsesLost', ...loss } }))
  const written = await writeLog({ ...env, disk: begun.right.disk }, owner, payloads)
  return E.isLeft(written) ? written : replacement.finish()
}
