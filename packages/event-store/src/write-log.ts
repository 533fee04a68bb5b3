import * as E from 'fp-ts/lib/Either.js'
import type { AppendRefusal, OpenFailure } from './failure.ts'
import { sealMark } from './mark.ts'
import { type LogOwner, openEventStore, partsOf } from './open-event-store.ts'
import type { HasDisk } from './parts.ts'
import { DOMAIN, type HasSha256 } from './seal.ts'

/** Records that are appended at once. */
const RUN_BYTES = 4 << 20

/** Makes a log of `payloads` on an empty disk. `bootCounter`: how often the log that it replaces was opened. */
export const writeLog = async (
  env: HasDisk & HasSha256,
  owner: LogOwner,
  payloads: ReadonlyArray<Uint8Array>,
  bootCounter = 0,
): Promise<E.Either<OpenFailure | AppendRefusal, void>> => {
  const made = await openEventStore(env, { ...owner, create: true })()
  if (E.isLeft(made)) return made
  const store = made.right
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
  const closed = await store.close()()
  if (failure !== undefined) return failure
  if (E.isLeft(closed) || bootCounter <= store.bootCounter) return closed
  const mark = { ...head, previousRevision: head.revision, bootCounter, identity: owner.identity }
  return env.disk.nvram.write(sealMark(partsOf(env, owner).seal, DOMAIN.cell, mark))()
}
