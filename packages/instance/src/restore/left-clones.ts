/** Ends the restores that have failed or were killed. Programs may have used a clone meanwhile, so none is removed with keys of its own. */
import * as E from 'fp-ts/lib/Either.js'
import { compareBackup, controlPlaneOf, isLiving } from '@hsmlab/audit'
import { allClusters, type Cluster, hsmsOf, isClone, RESTORE_TAG, servingHsmIds } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/protocol/local'
import { awsCommand } from '@hsmlab/user-files'
import { keyName } from './choose-keys.ts'
import {
  checkOriginal,
  commitReplacement,
  finishReplacement,
  type Replacement,
  TAGS,
  undoClone,
} from './replace-cluster.ts'
import { type OpenSession, orFail, problemOf, RestoreFailure, type RestoreRequest } from './session.ts'

const RUN_AGAIN = 'Remove the cause, and run the same command again'
const NAMED_MAX = 5

const tagOf = ({ tags }: Cluster, name: string): string | undefined => tags.find(({ key }) => key === name)?.value
const backupOf = ({ source }: Cluster): string => source?.backupId ?? ''
const isFinal = (clone: Cluster): boolean => tagOf(clone, TAGS.final) !== undefined
const isReplacement = (clone: Cluster): boolean => tagOf(clone, RESTORE_TAG) === 'replace'
const finishHint = (clone: Cluster): string => `To finish it: hsmlab backup restore ${backupOf(clone)} --replace`

const clonesOf = async ({ instance }: RestoreRequest) => {
  const plane = orFail(await controlPlaneOf(instance))
  return { plane, clones: allClusters(plane).filter((cluster) => isClone(cluster) && isLiving(cluster)) }
}

/** Why the removal of a clone would or could lose keys. */
const lossOf = async ({ instance }: RestoreRequest, clone: Cluster): Promise<string | undefined> => {
  const { clusterId } = clone
  if (servingHsmIds(clone).length === 0) return undefined
  const compared = await compareBackup(instance, backupOf(clone), clusterId)
  const { saved, now } = E.isRight(compared) ? compared.right : {}
  if (saved === undefined || now === undefined) return `The clone ${clusterId} cannot be compared with its backup.`
  const old = new Set(saved.map(({ id }) => id))
  const own = now.filter(({ id, material }) => material !== undefined && !old.has(id))
  const names = `${own.slice(0, NAMED_MAX).map(keyName).join(', ')}${own.length > NAMED_MAX ? ', and more' : ''}`
  return own.length === 0 ? undefined : `The clone ${clusterId} has got keys of its own: ${names}.`
}

const remove = (request: RestoreRequest, open: OpenSession, clone: Cluster, note: string): Promise<void> => {
  const notes = [note]
  return undoClone({ ...open(clone), signal: undefined }, clone.clusterId, async () => {
    const loss = await lossOf(request, clone)
    if (loss === undefined) return notes.splice(0).forEach((text) => request.onNote?.(text))
    const untag = `cloudhsmv2 untag-resource --resource-id ${clone.clusterId} --tag-key-list ${RESTORE_TAG} --region ${clone.region}`
    const hints = [
      ...(isReplacement(clone) ? [finishHint(clone)] : []),
      `To keep it as a second cluster: ${awsCommand(untag)}`,
    ]
    throw new RestoreFailure('CloneInUse', [`${loss} It is not removed.`, ...hints].join('\n'))
  })
}

/** Removes the clones that a killed process has left, or finishes the replacement that `request` repeats and returns its result. */
export const resume = async (
  request: RestoreRequest,
  open: OpenSession,
): Promise<(Replacement & Readonly<{ backupId: string }>) | undefined> => {
  const { plane, clones } = await clonesOf(request)
  for (const clone of clones) {
    const [{ clusterId }, backupId] = [clone, backupOf(clone)]
    const isRepeated =
      isReplacement(clone) && request.key === undefined && [backupId, 'latest'].includes(request.backup)
    const loss = isRepeated && !isFinal(clone) ? await lossOf(request, clone) : undefined
    if (!isFinal(clone) && loss === undefined) {
      await remove(request, open, clone, `An earlier restore has left the clone ${clusterId}. Removing it.`)
      continue
    }
    const state = `An earlier restore of ${backupId} is unfinished.\n${loss ?? 'It is past its point of no return.'}`
    if (!isRepeated) throw new RestoreFailure('RestoreUnfinished', `${state}\n${finishHint(clone)}`)
    request.onNote?.(`${state.replace('\n', ' ')} This command continues it.`)
    // Programs may have changed the original since the first confirmation.
    const original = allClusters(plane).find((each) => each.clusterId === tagOf(clone, TAGS.replaces))
    if (!isFinal(clone)) await checkOriginal(open(clone), original?.clusterId)
    if (request.confirm !== undefined && original !== undefined && hsmsOf(original).length > 0)
      orFail(await request.confirm(orFail(await compareBackup(request.instance, backupId, original.clusterId))))
    const finish = isFinal(clone) ? finishReplacement : commitReplacement
    return { backupId, ...(await finish({ ...open(clone), signal: undefined }, plane, clusterId)) }
  }
  return undefined
}

/** Removes the clone of a failed restore, and says which state is left. */
export const cleanUp = async (
  request: RestoreRequest,
  open: OpenSession,
  { code, message }: Problem,
): Promise<Problem> => {
  try {
    const [clone] = (await clonesOf(request)).clones
    if (clone === undefined) return { code, message }
    if (isFinal(clone))
      return {
        code,
        message: `${message}\n${clone.clusterId} has begun to replace the original. ${RUN_AGAIN} to finish.`,
      }
    await remove(request, open, clone, `Removing the clone ${clone.clusterId}.`)
    return { code, message: `${message}\nThe clone is removed, and the original stays in use.` }
  } catch (error) {
    const failure = problemOf(error)
    const left =
      failure.code === 'CloneInUse'
        ? failure.message
        : `A clone may be left: ${failure.message}\n${RUN_AGAIN} to clean up.`
    return { code: 'NotCleanedUp', message: `${message}\n${left}` }
  }
}
