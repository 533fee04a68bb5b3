import type { Subject } from '@hsmlab/ports'
import type { ReachableHsm } from './reach-messages.ts'

/** The id or address of the HSM that serves a subject, or `undefined` if the subject does not belong to an HSM. */
const hsmAt = (at: Subject): string | undefined => {
  const [kind, , hsmId] = at.split('.')
  if (kind === 'hsm') return hsmId
  return kind === 'eni' ? at.slice('eni.'.length, -'.hello'.length) : undefined
}

/** Decides for each subject whether messages to it are delivered. Initially no HSM is reachable. */
export interface ReachableSubjects {
  readonly set: (hsms: ReadonlyArray<ReachableHsm>) => void
  readonly isReachable: (to: Subject) => boolean
}

export const reachableSubjects = (): ReachableSubjects => {
  let reachable: ReadonlySet<string> = new Set()
  /** Cached, because every frame needs this lookup. */
  let verdicts = new Map<Subject, boolean>()
  return {
    set: (hsms) => {
      reachable = new Set(hsms.flatMap(({ hsmId, eniIp }) => [hsmId, eniIp]))
      verdicts = new Map()
    },
    isReachable: (to) =>
      verdicts.getOrInsertComputed(to, () => {
        const hsm = hsmAt(to)
        return hsm === undefined || reachable.has(hsm)
      }),
  }
}
