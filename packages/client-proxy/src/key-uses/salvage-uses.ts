import * as E from 'fp-ts/lib/Either.js'
import type { Fact } from '@hsmlab/event-sourcing'
import {
  type AppendRefusal,
  describeOpenFailure,
  type HasDisk,
  type HasSha256,
  type LogOwner,
  type OpenFailure,
  openEventStore,
  type RecordUnreadable,
  type Salvaged,
  salvageDisk,
} from '@hsmlab/event-store'
import type { DiskReplacement, HasClock } from '@hsmlab/ports'
import { COUNTING_BEGAN, type UseEvent, useFacts } from './events.ts'

type Env = HasDisk & HasSha256 & HasClock & Readonly<{ replacement: DiskReplacement }>

const factOf = (record: Salvaged | undefined): Fact<UseEvent> | undefined => {
  const fact = record?.sound === true ? useFacts.decode(record.payload) : undefined
  return fact === undefined || E.isLeft(fact) ? undefined : fact.right
}

/** No use in a later record was earlier. */
const beginningOf = (fact: Fact<UseEvent> | undefined): number =>
  fact?.event.type === 'KeyUsed' ? fact.event.minuteMicros : (fact?.at ?? 0)

/** Without the head file nothing tells how long the log was. */
const whyOf = (failure: OpenFailure | RecordUnreadable, log: string, length: number): string => {
  const why = describeOpenFailure(failure, log)
  if (failure._tag !== 'StoreMissing' && failure._tag !== 'HeadFileDamaged') return why
  return `${why} Earlier references from ${log}/${length - 1} on name other records now.`
}

/**
 * Replaces a damaged log. Each sound record keeps its position, because references name it. The record of the loss is in the new log
 * before that takes the place of the old one, so no crash can hide the loss.
 */
export const salvageUses = async (
  env: Env,
  owner: LogOwner,
  damage: OpenFailure | RecordUnreadable,
): Promise<E.Either<OpenFailure | AppendRefusal, void>> => {
  const { replacement } = env
  const now = env.clock.wallMicros()
  const begun = await replacement.begin()()
  if (E.isLeft(begun)) return begun
  const made = await openEventStore({ ...env, disk: begun.right.disk }, { ...owner, create: true })()
  if (E.isLeft(made)) return made
  const store = made.right
  const length = (): number => store.speculativeHead().revision

  let failure: E.Either<AppendRefusal, never> | undefined
  const append = async (payloads: ReadonlyArray<Uint8Array>): Promise<void> => {
    if (failure !== undefined) return
    const appended = store.append(length(), payloads)
    const written = E.isLeft(appended) ? appended : await appended.right.durable()
    if (E.isLeft(written)) failure = written
  }

  let records = 0
  /** The sound records before the first lost one, and after the last. */
  let before: Salvaged | undefined
  let after: Salvaged | undefined
  const payloadOf = (record: Salvaged, _: number, run: ReadonlyArray<Salvaged>): Uint8Array => {
    if (record.sound) {
      if (records === 0) before = record
      else after ??= record
      return record.payload
    }
    ;[records, after] = [records + 1, undefined]
    if (record.position > 0) return useFacts.encode({ at: 0, event: { type: 'RecordLost' } })
    return useFacts.encode({ at: factOf(run.find(({ sound }) => sound))?.at ?? now, event: COUNTING_BEGAN })
  }
  const read = await salvageDisk(env, owner, replacement, (run) => append(run.map(payloadOf)))

  if (length() === 0) await append([useFacts.encode({ at: now, event: COUNTING_BEGAN })])
  const loss = {
    why: whyOf(damage, owner.identity, length()),
    records,
    fromMicros: beginningOf(factOf(before)),
    toMicros: factOf(after)?.at ?? now,
    keptIn: damage._tag === 'StoreMissing' ? '' : begun.right.keptIn,
  }
  await append([useFacts.encode({ at: now, event: { type: 'UsesLost', ...loss } })])
  const closed = await store.close()()
  if (failure !== undefined) return failure
  if (E.isLeft(read)) return read
  return E.isLeft(closed) ? closed : replacement.finish()()
}
