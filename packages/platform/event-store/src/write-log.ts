import * as E from 'fp-ts/lib/Either.js'
import type { AppendRefusal, OpenFailure } from './failure.ts'
import { sealMark } from './mark.ts'
import { type LogOwner, openEventStore, contextOf } from './open-event-store.ts'
import type { HasDisk } from './log-context.ts'
import { DOMAIN, type HasSha256 } from './seal.ts'

/** The size of the runs of records that are appended together. */
const RUN_BYTES = 4 << 20

/** Writes a log of `payloads` to an empty disk. `bootCounter` is the boot counter of the log that it replaces. */
export const writeLog = async (
  env: HasDisk & HasSha256,
  owner: LogOwner,
  payloads: ReadonlyArray<Uint8Array>,
  bootCounter = 0,
): Promise<E.Either<OpenFailure | AppendRefusal, void>> => {
  const created = await openEventStore(env, { ...owner, create: true })
  if (E.isLeft(created)) return created
  const store = created.right
  let failure: E.Either<AppendRefusal, never> | undefined
  let waiting = 0
  for (const [position, payload] of payloads.entries()) {
    const appended = store.append(position, [payload])
    waiting += payload.length
    const isDue = waiting >= RUN_BYTES || position === payloads.length - 1
    const written: E.Either<AppendRefusal, unknown> =
      E.isRight(appended) && isDue ? await appended.right.durable() : appended
    if (isDue) waiting = 0
    if (E.isRight(written)) continue
    failure = written
    break
  }
  const head = store.durableHead()
  const closed = await store.close()
  if (failure !== undefined) return failure
  if (E.isLeft(closed) || bootCounter <= store.bootCounter) return closed
  const mark = { ...head, previousRevision: head.revision, bootCounter, identity: owner.identity }
  return env.disk.nvram.write(sealMark(contextOf(env, owner).seal, DOMAIN.cell, mark))
}
