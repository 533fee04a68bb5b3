import * as E from 'fp-ts/lib/Either.js'
import { isLevelDamaged } from '@hsmlab/adapter-leveldb'
import { CLOUDTRAIL } from '@hsmlab/aws-cloudtrail'
import { VAULT_DAMAGED } from '@hsmlab/controller'
import {
  describeOpenFailure,
  startFold,
  type GappedLog,
  type HasSha256,
  inspectLog,
  isDamage,
  type OpenFailure,
  type RecordUnreadable,
  salvageLog,
  salvageState,
} from '@hsmlab/event-store'
import type { LocalError } from '@hsmlab/operator-api'
import type { StoredLog } from './stored-logs.ts'

/** The planned repair of one log. */
export type PlannedRepair = Readonly<{
  stored: StoredLog
  why: string
  isReset: boolean
  repairsVault: boolean
  /** The service starts from a snapshot that has the damaged records. A repair would lose them. */
  stillStarts: boolean
  /** The records of the new log; `undefined` for a log that its service repairs. */
  payloads: ReadonlyArray<Uint8Array> | undefined
  /** Written instead of `payloads`: a snapshot lets the service start again with all its data. */
  gapped?: GappedLog | undefined
  lost: number
  dropped: number
  /** Any number of further records may be lost. */
  isLossUnknown: boolean
}>

export const logFailure = (log: string, failure: OpenFailure | RecordUnreadable): E.Either<LocalError, never> =>
  E.left({ code: failure._tag, message: describeOpenFailure(failure, log) })

const FROM_FIRST_RECORD = { fromSnapshot: () => false, record: () => undefined }

/** Records of losses are kept even when the trails are reset. */
const isOfLoss = (payload: Uint8Array): boolean => {
  const fact = CLOUDTRAIL.facts.decode(payload)
  return E.isRight(fact) && ['HistoryLost', 'HistoryClosed', 'LogRepaired'].includes(fact.right.event.type)
}

/**
 * Verifies a log from its first record, and reads the records that can be kept. Right `undefined`: the log is intact and needs no repair.
 */
export const planRepair = async (
  { primitives }: HasSha256,
  stored: StoredLog,
  isReset: boolean,
): Promise<E.Either<LocalError, PlannedRepair | undefined>> => {
  const { identity, macKey, fold, replacement } = stored
  const env = { ...stored, primitives }
  const recovered = await replacement.recover()
  if (E.isLeft(recovered)) return logFailure(identity, recovered.left)
  const verified = await inspectLog(env, { identity, macKey, replay: FROM_FIRST_RECORD })
  if (E.isLeft(verified) && !isDamage(verified.left)) return logFailure(identity, verified.left)
  const repairsVault = stored.vault !== undefined && (await isLevelDamaged(stored.vault))
  if (E.isRight(verified) && !isReset && !repairsVault) return E.right(undefined)
  const causes = [
    ...(E.isLeft(verified) ? [describeOpenFailure(verified.left, identity)] : []),
    ...(repairsVault ? [`${VAULT_DAMAGED} If a backup is lost, hsmlab status names it after the repair.`] : []),
  ]
  const why = causes.join(' ') || 'The log was intact.'
  const planned = { stored, why, isReset, repairsVault, stillStarts: false }
  if (fold === undefined) {
    const found = await salvageLog(env, { identity, macKey })
    if (E.isLeft(found)) return logFailure(identity, found.left)
    const { lost, isLossUnknown } = found.right
    return E.right({ ...planned, payloads: undefined, lost, dropped: 0, isLossUnknown })
  }

  const started = await inspectLog(env, { identity, macKey, replay: startFold(fold).replay })
  const salvaged = await salvageState(env, { identity, macKey, fold })
  if (E.isLeft(salvaged)) return logFailure(identity, salvaged.left)
  const { payloads: sound, lost, dropped, isLossUnknown } = salvaged.right
  const keptByReset = identity === CLOUDTRAIL.name ? sound.filter(isOfLoss) : []
  const payloads = isReset ? keptByReset : sound
  const stillStarts = E.isRight(started) && !repairsVault && lost > 0
  // A user who explicitly repairs a log whose service still starts wants a history without gaps.
  const gapped = isReset || stillStarts ? undefined : salvaged.right.gapped
  return E.right({
    ...planned,
    stillStarts,
    gapped,
    payloads,
    lost,
    isLossUnknown: isLossUnknown && E.isLeft(verified),
    dropped: gapped === undefined ? dropped + sound.length - payloads.length : 0,
  })
}
