import * as E from 'fp-ts/lib/Either.js'
import { type ControlEvent, decodeControlFact } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import type { Logs } from './log-source.ts'

/** The controller's facts about the log of one HSM. */
export type RecordedHsm = Readonly<{
  zone?: string | undefined
  /** The key that signs its heads. It is recorded when the HSM has a log, and before the HSM serves a client. */
  identityKey?: string
  /** The length of its log at its last backup. */
  backedUpLength?: number
  wasActive?: true
  /** It is the first HSM of a cluster, and was never part of the initialized cluster. No client can have used it. */
  isUninitialized?: boolean
  /** Why the HSM is degraded. */
  degradation?: string | undefined
}>

/** `isComplete` is false if the controller's log was not read to its end. */
export type RecordedHsms = Readonly<{
  hsms: ReadonlyMap<string, RecordedHsm>
  isComplete: boolean
  problem: Problem | undefined
}>

/** `firstHsms`: by cluster, the HSM whose certificate request is the current one. */
const apply = (hsms: Map<string, RecordedHsm>, firstHsms: Map<string, string>, event: ControlEvent): void => {
  const change = (hsmId: string, facts: RecordedHsm): void => void hsms.set(hsmId, { ...hsms.get(hsmId), ...facts })
  if (event.type === 'HsmCreationStarted') change(event.hsmId, { zone: event.availabilityZone })
  if (event.type === 'HsmReplacementStarted') change(event.replacementId, { zone: hsms.get(event.hsmId)?.zone })
  if (event.type === 'HsmProvisioned') change(event.hsmId, { identityKey: event.identityKey })
  if (event.type === 'HsmProvisioned' && event.certificates !== undefined) {
    firstHsms.set(event.clusterId, event.hsmId)
    change(event.hsmId, { isUninitialized: true })
  }
  const first = event.type === 'ClusterInitialized' ? firstHsms.get(event.clusterId) : undefined
  if (first !== undefined) change(first, { isUninitialized: false })
  if (event.type === 'HsmCreated') change(event.hsmId, { wasActive: true })
  if (event.type === 'BackupTaken') change(event.hsmId, { backedUpLength: event.position })
  if (event.type === 'HsmDegraded') change(event.hsmId, { degradation: event.reason })
  if (event.type === 'HsmRecovered') change(event.hsmId, { degradation: undefined })
}

/** Every HSM whose creation the controller has ever started. `length`: see `LogSource`. */
export const recordedHsms = async ({ sources }: Logs, length?: number): Promise<RecordedHsms> => {
  const [hsms, firstHsms] = [new Map<string, RecordedHsm>(), new Map<string, string>()]
  const controller = sources.find(({ log }) => log === 'controller')
  let isDecoded = true
  const read = await controller?.read(length, (_position, payload) => {
    const fact = decodeControlFact(payload)
    if (E.isRight(fact)) apply(hsms, firstHsms, fact.right.event)
    return (isDecoded = E.isRight(fact))
  })
  const problem = read !== undefined && E.isLeft(read) ? read.left : undefined
  return { hsms, isComplete: read !== undefined && isDecoded && problem === undefined, problem }
}
