import * as E from 'fp-ts/lib/Either.js'
import type { DueWorkMethods, ServiceApi } from '@hsmlab/operator-api'
import type { DueWork } from '@hsmlab/ports'

/** The calls by which the operator reads and advances the time of a service in this process. */
export const dueWorkHandlers = (dueWork: DueWork): ServiceApi<DueWorkMethods> => ({
  dueTime: async () => {
    const nextDueMicros = dueWork.nextDue()
    return E.right({ nowMicros: dueWork.now(), ...(nextDueMicros !== undefined && { nextDueMicros }) })
  },
  forwardTo: async ({ atMicros, aheadMicros, keepSessions }) =>
    E.right({ done: await dueWork.forwardTo(atMicros, aheadMicros, keepSessions) }),
})
