import type { AuditedRequest, KeyUser } from '@hsmlab/client'
import type { Clock } from '@hsmlab/ports'
import type { RequestCount } from './events.ts'

/**
 * The maximum number of different refusals per user between two writes. Further ones are counted by their operation alone, so that a flood
 * of refusals cannot fill the disk.
 */
export const REFUSALS_PER_USER_MAX = 64
const SUBJECT_LENGTH_MAX = 200

/** The refused requests that have not been written to the log yet. */
export interface OpenRequests {
  /** Returns false if the request was dropped, because `sizeMax` counts are waiting. */
  readonly add: (who: KeyUser, request: AuditedRequest, refusal: NonNullable<RequestCount['refusal']>) => boolean
  /** Returns the counts and resets them. */
  readonly take: () => ReadonlyArray<RequestCount>
}

export const openRequests = (clock: Clock, sizeMax: number): OpenRequests => {
  const counts = new Map<string, RequestCount>()
  const refusalsOfUser = new Map<string, number>()
  return {
    add: (who, { subject, ...request }, refusal) => {
      const user = `${who.clusterId} ${who.user}`
      const refusals = refusalsOfUser.get(user) ?? 0
      const whole = {
        ...who,
        ...request,
        ...(subject !== undefined && { subject: subject.slice(0, SUBJECT_LENGTH_MAX) }),
        refusal,
      }
      const isNew = !counts.has(JSON.stringify(whole))
      const isExcess = isNew && refusals >= REFUSALS_PER_USER_MAX
      const members = isExcess
        ? { clusterId: who.clusterId, user: who.user, program: '', operation: request.operation, isExcess }
        : whole
      const name = JSON.stringify(members)
      if (!counts.has(name) && counts.size >= sizeMax) return false
      if (isNew) refusalsOfUser.set(user, refusals + 1)
      const lastMicros = clock.wallMicros()
      const { firstMicros = lastMicros, count = 0 } = counts.get(name) ?? {}
      counts.set(name, { ...members, firstMicros, lastMicros, count: count + 1 })
      return true
    },
    take: () => {
      const taken = [...counts.values()]
      counts.clear()
      refusalsOfUser.clear()
      return taken
    },
  }
}
