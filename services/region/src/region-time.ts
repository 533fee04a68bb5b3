import * as E from 'fp-ts/lib/Either.js'
import { decisions, type OpenService, type ServiceLog } from '@hsmlab/aws-kit'
import type { KmsEvent, KmsState } from '@hsmlab/aws-kms'
import type { DueWork } from '@hsmlab/ports'

const { change, decided } = decisions<KmsState, KmsEvent>()

/** The causes that end STS sessions early. They are in the KMS log, so that restarts and checkpoints keep them. */
export interface SessionExpiry {
  /** The skipped time that counts against sessions. */
  readonly skippedMicros: () => number
  readonly roleSerialMin: () => number
  readonly storeRoleSerialMin: (serialMin: number) => Promise<E.Either<unknown, undefined>>
}

export const sessionExpiry = (log: ServiceLog<KmsState, KmsEvent>): SessionExpiry => ({
  skippedMicros: () => log.state().aheadMicros - (log.state().sparedMicros ?? 0),
  roleSerialMin: () => log.state().roleSerialMin ?? 0,
  storeRoleSerialMin: (serialMin) =>
    change({ log }, () => decided([{ type: 'RoleSessionsExpired', serialMin }], undefined)),
})

/** The Region's time, and the scheduled tasks of all services. The offset from real time is stored in the KMS log. */
export const regionDueWork = (
  now: () => number,
  log: ServiceLog<KmsState, KmsEvent>,
  services: () => ReadonlyArray<Pick<OpenService<unknown, unknown, unknown>, 'due'>>,
): DueWork => ({
  now,
  nextDue: () => {
    const dates = services().flatMap(({ due }) => due?.nextDue() ?? [])
    return dates.length === 0 ? undefined : Math.min(...dates)
  },
  forwardTo: async (atMicros, sharedAheadMicros = 0, keepSessions = false) => {
    const byMicros = Math.max(atMicros - now(), sharedAheadMicros - log.state().aheadMicros)
    if (byMicros > 0) {
      const spared: ReadonlyArray<KmsEvent> = keepSessions ? [{ type: 'SessionsSpared', byMicros }] : []
      const moved = await change({ log }, ({ aheadMicros }) =>
        decided([{ type: 'TimeMoved', aheadMicros: aheadMicros + byMicros }, ...spared], undefined),
      )
      if (E.isLeft(moved)) return [moved.left.message]
    }
    const done: string[] = []
    const runners = services().flatMap(({ due }) => due ?? [])
    for (const { run } of runners.toSorted((a, b) => Number(b.runsFirst) - Number(a.runsFirst)))
      done.push(...(await run()))
    return done
  },
})
