/**
 * Replicates a new token key to the other HSMs, before the program is told that the key exists. An HSM that has the key is a holder.
 *
 * A cluster has no leader: one HSM creates the key, and the client carries it to the others, as CloudHSM's client does. Acknowledging the
 * key at once would lose it if that HSM failed. Waiting for every HSM would let one dead HSM delay every creation. The steps are:
 *
 * 1. `extract` reads the key's record from its creator. The key material in it is masked: encrypted under a key that only the HSMs have.
 * 2. `insert` sends the record to all other reachable HSMs in parallel. A retry has the same command id, so an HSM applies it once.
 * 3. `spreadTo` waits for the results. Once `holdersNeeded` HSMs have the key, it waits only for the HSMs that still respond.
 * 4. `replicate` returns the holders. If they are too few, its caller in `make-keys.ts` deletes the key again and reports a failure.
 *
 * An HSM that misses the insert fetches the key from its peers later (`peer-sync.ts` of `hsm-node`). Changes and deletions use `spreadTo`
 * too.
 *
 * A stamp is the logical time of a change, and decides between conflicting changes. The client remembers the highest stamp that it has
 * seen, and sends it with its next change. That change then wins over the earlier ones, even on an HSM whose clock is behind.
 */

import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { KeyHandle, Stamp } from '@hsmlab/domain'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import { isReachable } from '../cluster/reach.ts'
import { ABSENT_MILLIS, AVAILABILITY_HOLDERS, OUTCOME_TIMEOUT_MILLIS } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, Cluster, Link, HsmSession } from '../state.ts'
import { commandId } from './command-id.ts'
import { persist } from './persist.ts'
import { addHolder } from './placements.ts'
import { isReady } from './hsm-sessions.ts'
import { awaitTasks } from './await-tasks.ts'

/** The number of HSMs that must have a change before it is acknowledged. */
export const holdersNeeded = ({ keyAvailabilityCheck }: Pick<ApplicationState, 'keyAvailabilityCheck'>): number =>
  keyAvailabilityCheck ? AVAILABILITY_HOLDERS : 1

/** Whether a change on these HSMs can be acknowledged. `zones`: see `GenerateOptions`. */
export const areEnoughHsms = (
  settings: Pick<ApplicationState, 'keyAvailabilityCheck'>,
  hsms: ReadonlyArray<Readonly<{ availabilityZone: string }>>,
  zones = 1,
): boolean =>
  hsms.length >= holdersNeeded(settings) && new Set(hsms.map(({ availabilityZone }) => availabilityZone)).size >= zones

export const areEnough = (application: ApplicationState, holders: ReadonlyArray<Link>, zones?: number): boolean =>
  areEnoughHsms(
    application,
    holders.map(({ member }) => member),
    zones,
  )

/** Records the highest stamp that this client has seen, so that its next change gets a higher stamp. */
export const noteStamp = (cluster: Cluster, stamp: Stamp): void => {
  if (cluster.highestStamp === undefined || stamp > cluster.highestStamp) cluster.highestStamp = stamp
}

/** Records the stamps of a key record received from an HSM. */
export const noteStampsOf = (cluster: Cluster, { stamps, shares, seen }: KeyRecord): void => {
  for (const name in stamps) if (stamps[name] !== undefined) noteStamp(cluster, stamps[name])
  for (const hsmId in seen) if (seen[hsmId] !== undefined) noteStamp(cluster, seen[hsmId])
  for (const name in shares) if (shares[name] !== undefined) noteStamp(cluster, shares[name].stamp)
}

/** The other reachable HSMs, unless they have reported that they do not serve. HSMs of other Availability Zones come first. */
export const othersThan = (application: ApplicationState, first: HsmSession): ReadonlyArray<HsmSession> => {
  const others = application.hsmSessions.filter(
    ({ link }) => link !== first.link && (link.serving || link.awaitsBeat) && isReachable(link),
  )
  const isInSameZone = ({ link }: HsmSession): boolean =>
    link.member.availabilityZone === first.link.member.availabilityZone
  return [...others.filter((hsmSession) => !isInSameZone(hsmSession)), ...others.filter(isInSameZone)]
}

/**
 * Runs `applyOn` on all `hsmSessions` in parallel, and returns the HSMs that have the change. Once enough HSMs have it, the client stops
 * waiting for unresponsive HSMs. Unfinished work continues in the background.
 */
export const spreadTo = async (
  application: ApplicationState,
  hsmSessions: ReadonlyArray<HsmSession>,
  initialHolders: ReadonlyArray<Link>,
  applyOn: (hsmSession: HsmSession) => Promise<boolean>,
  zones?: number,
): Promise<ReadonlyArray<Link>> => {
  const holders = [...initialHolders]
  const run = async (hsmSession: HsmSession): Promise<void> => {
    if (await applyOn(hsmSession)) holders.push(hsmSession.link)
  }
  const tasks = hsmSessions.map((hsmSession) => ({ hsmSession, ended: run(hsmSession) }))
  await awaitTasks(
    application.cluster,
    tasks,
    (hsmSession) => areEnough(application, holders, zones) && !isReady(application, hsmSession),
  )
  return [...holders]
}

/** Reads the masked object of a key from an HSM. */
export const extract = (application: ApplicationState, creator: HsmSession, handle: KeyHandle) =>
  persist(application, creator, { silenceTimeout: OUTCOME_TIMEOUT_MILLIS }, ({ link }, options) =>
    ask(application.cluster, link, 'extractKey', { handle }, options),
  )

export const insert = (
  application: ApplicationState,
  target: HsmSession,
  record: KeyRecord,
): Promise<AskResult<unknown>> => {
  const request = { commandId: commandId(application.cluster), record }
  return persist(application, target, { silenceTimeout: ABSENT_MILLIS, isOptional: true }, ({ link }, options) =>
    ask(application.cluster, link, 'insertKey', request, options),
  )
}

const logFailedInsert = ({ cluster }: ApplicationState, { link }: HsmSession, { handle }: KeyRecord): void =>
  cluster.env.logger.log('warn', 'key could not be replicated; the HSMs will synchronize it', {
    hsmId: link.member.hsmId,
    handle,
  })

/**
 * Client-side synchronisation ("Understanding AWS CloudHSM key synchronization"): reads the masked objects from the HSM that created them
 * and inserts them into the others. Returns the HSMs that have all of `handles`.
 */
export const replicate = async (
  application: ApplicationState,
  creator: HsmSession,
  handles: ReadonlyArray<KeyHandle>,
  zones?: number,
): Promise<ReadonlyArray<Link>> => {
  invariant(handles.length > 0, 'a replication has at least one key')
  for (const handle of handles) addHolder(application, handle, creator.link)
  const targets = othersThan(application, creator)
  if (targets.length === 0) return [creator.link]
  const extracted = await Promise.all(handles.map((handle) => extract(application, creator, handle)))
  const records = extracted.flatMap((answer) => (E.isRight(answer) ? [answer.right.record] : []))
  for (const record of records) noteStampsOf(application.cluster, record)
  // After a failed extraction only the creator has the keys, which the caller reports as too few replicas.
  if (records.length < handles.length) return [creator.link]

  const holders = await spreadTo(
    application,
    targets,
    [creator.link],
    async (hsmSession) => {
      const answers = await Promise.all(records.map((record) => insert(application, hsmSession, record)))
      for (const [i, record] of records.entries()) {
        const answer = answers[i]
        if (answer !== undefined && E.isRight(answer)) addHolder(application, record.handle, hsmSession.link)
        else logFailedInsert(application, hsmSession, record)
      }
      return answers.every(E.isRight)
    },
    zones,
  )
  // The fault `key-sync-delay` hides the new key on one HSM. It may choose only an HSM that the acknowledgement does not need.
  const delayedHolder = areEnough(application, holders.slice(0, -1), zones) ? holders.at(-1) : undefined
  if (delayedHolder !== undefined)
    for (const handle of handles) application.cluster.env.keySyncDelay?.created(handle, delayedHolder)
  return holders
}
