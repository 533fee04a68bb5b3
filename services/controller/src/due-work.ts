import * as E from 'fp-ts/lib/Either.js'
import {
  allClusters,
  type ControlEvent,
  decodeControlFact,
  isChangingForward,
  RECOVERY_DAYS,
} from '@hsmlab/domain/cluster'
import { payloadOf } from '@hsmlab/event-store'
import type { DueWork, HasClock, Unsubscribe } from '@hsmlab/ports'
import type { ControllerSettings } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import type { Step } from './plan.ts'
import { backupDates } from './plan-backups.ts'
import { until } from './until.ts'

const LOG_UNREADABLE = "This list may be incomplete: the controller's log could not be read."

type DueWorkDeps = Readonly<{
  log: ControllerLog
  settings: ControllerSettings
  /** The planned steps, both due and waiting. */
  plan: () => ReadonlyMap<string, Step>
  planAgain: () => void
  /** Calls the listener when a step may have ended. */
  onChange: (listener: () => void) => Unsubscribe
}>

/** Describes an event in one sentence. `undefined` for events that are not scheduled work. */
const sentenceOf = (event: ControlEvent): string | undefined => {
  switch (event.type) {
    case 'BackupTaken':
      return `${event.clusterId} was backed up: ${event.backupId}.`
    case 'BackupDeletionStarted':
      return `The retention of ${event.backupId} of ${event.clusterId} has ended. It can be restored for ${RECOVERY_DAYS} days.`
    case 'BackupDeleted':
      return `${event.backupId} of ${event.clusterId} was deleted permanently.`
    case 'ClusterCreated':
      return `${event.clusterId} was created.`
    case 'ClusterInitialized':
      return `${event.clusterId} was initialized.`
    case 'ClusterActivated':
      return `${event.clusterId} became ACTIVE.`
    case 'ClusterRestored':
      return `${event.clusterId} was restored from a backup.`
    case 'ClusterDeleted':
      return `${event.clusterId} was deleted.`
    case 'HsmCreated':
      return `${event.hsmId} of ${event.clusterId} was created.`
    case 'HsmDeleted':
      return `${event.hsmId} of ${event.clusterId} was deleted.`
    case 'HsmTypeRollbackStarted':
      return `${event.clusterId} returns to its old HSM type.`
    default:
      return undefined
  }
}

/** The controller's scheduled work. The step runner executes it, and `forwardTo` waits for the result. */
export const controllerDueWork = (
  { clock }: HasClock,
  { log, settings, plan, planAgain, onChange }: DueWorkDeps,
): DueWork => {
  const dayMicros = settings.backupDayMillis * 1000

  /** Resolves when `holds` is true, or after the command timeout, because an hsm-node may be down. */
  const settled = (holds: () => boolean): Promise<void> => until(clock, onChange, settings.commandMillis, holds)

  const started = (): ReadonlyArray<readonly [key: string, step: Step]> =>
    [...plan()].filter(([, { waitMillis }]) => waitMillis === 0)

  /** An HSM type change has a time limit, which it would exceed if the clock moved forward now. */
  const isChangingType = (): boolean => {
    const { clusters } = log.durable().plane
    return started().some(([, { clusterId }]) => {
      const cluster = clusters[clusterId]
      return cluster !== undefined && isChangingForward(cluster)
    })
  }

  const sentencesFrom = async (position: number): Promise<ReadonlyArray<string>> => {
    const sentences: string[] = []
    const read = await log.store.read(position, log.durable().position, (_, record) => {
      const fact = decodeControlFact(payloadOf(record))
      const sentence = E.isRight(fact) ? sentenceOf(fact.right.event) : undefined
      if (sentence !== undefined) sentences.push(sentence)
    })
    if (E.isLeft(read)) sentences.push(LOG_UNREADABLE)
    return sentences
  }

  return {
    now: log.now,
    nextDue: () => {
      const now = log.now()
      const backups = allClusters(log.durable().plane).flatMap((cluster) => backupDates(cluster, dayMicros))
      const steps = [...plan().values()].map(({ waitMillis }) => now + waitMillis * 1000)
      const next = Math.min(...[...backups, ...steps].filter((date) => date > now))
      return next === Infinity ? undefined : Math.ceil(next)
    },
    forwardTo: async (atMicros, sharedAheadMicros = 0) => {
      if (atMicros <= log.now() && sharedAheadMicros <= (log.speculative().aheadMicros ?? 0)) return []
      await settled(() => !isChangingType())
      const { position } = log.durable()
      // These steps are already running, or are waiting for an HSM that is down.
      const before = new Set(started().map(([key]) => key))
      if (!(await log.moveTimeAhead(Math.max(sharedAheadMicros, atMicros - clock.wallMicros())))) return []
      planAgain()
      await settled(() => started().every(([key]) => before.has(key)))
      return sentencesFrom(position)
    },
  }
}
