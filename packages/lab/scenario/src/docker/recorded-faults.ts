import * as E from 'fp-ts/lib/Either.js'
import type { RunningInstance } from '../ports/instance.ts'
import type { DockerFaults } from './docker-faults.ts'

/** Tells the operator of each fault that docker injects or heals. A failure to do so is named in the step's text, and stops no run. */
export const recordedFaults = (faults: DockerFaults, { dockerRecords }: RunningInstance): DockerFaults => {
  if (dockerRecords === undefined) return faults
  const recordIds = new Map<string, string>()
  return {
    ...faults,
    inject: async (fault) => {
      const start = performance.now()
      const injected = await faults.inject(fault)
      if (E.isLeft(injected)) return injected
      const { id, text } = injected.right
      const recorded = await dockerRecords.injected(fault, performance.now() - start)
      if (E.isLeft(recorded))
        return E.right({ id, text: `${text} (not recorded by the operator: ${recorded.left.message})` })
      if (id !== undefined) recordIds.set(id, recorded.right.id)
      return injected
    },
    heal: async (id) => {
      const [start, healed, recordId] = [performance.now(), await faults.heal(id), recordIds.get(id)]
      // If this call fails, the operator records an end when the connection closes.
      if (E.isRight(healed) && recordId !== undefined)
        void (await dockerRecords.healed(recordId, performance.now() - start))
      return healed
    },
  }
}
