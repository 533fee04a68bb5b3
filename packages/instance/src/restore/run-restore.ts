import * as E from 'fp-ts/lib/Either.js'
import { obstacleOf } from '@hsmlab/audit'
import type { AsyncResult } from '@hsmlab/operator-api'
import { endEarlierRestores, endOwnClone } from './left-clones.ts'
import { finishReplacement, prepareReplacement, type Replacement } from './replace-cluster.ts'
import { type KeyRestore, restoreKey } from './restore-key.ts'
import { orFail, problemOf, type RestorePorts, type RestoreRequest, sessionOf } from './session.ts'

export type Restored = KeyRestore | Replacement

/** `onResult` gets the result as soon as it holds, before the housekeeping. */
export type ResultRequest = RestoreRequest & Readonly<{ onResult?: (restored: Restored) => void }>

const restore = async (request: ResultRequest, ports: RestorePorts): AsyncResult<Restored> => {
  const { key, confirm, confirmKeys, onResult = () => undefined } = request
  const { resumed, inUseId } = await endEarlierRestores(request, ports)
  if (resumed !== undefined) {
    const [clone, consent] = resumed
    const session = { ...sessionOf(request, ports, clone), signal: undefined }
    return E.right(await finishReplacement(session, consent, clone.clusterId, onResult))
  }
  const comparison = orFail(await ports.compare(request.backup, request.clusterId ?? inUseId))
  const { backup, plane } = comparison
  const obstacle = obstacleOf(backup)
  if (obstacle !== undefined) return E.left(obstacle)
  const session = sessionOf(request, ports, backup)
  try {
    if (key === undefined) {
      const ask = async () => orFail((await confirm?.(comparison)) ?? E.right(comparison))
      const [cloneId, confirmed] = await prepareReplacement(session, comparison, ask)
      const consent = { ...confirmed, backupId: backup.backupId }
      return E.right(await finishReplacement({ ...session, signal: undefined }, consent, cloneId, onResult))
    }
    const restored = await restoreKey(session, comparison, key, confirmKeys)
    onResult(restored)
    const clone = await endOwnClone(request, ports, plane, false)
    if (clone?.remains === true) session.warn(clone.text)
    return E.right(restored)
  } catch (error) {
    const { code, message } = problemOf(error)
    const clone = await endOwnClone(request, ports, plane, true)
    return E.left({
      code: clone?.remains === true ? 'NotCleanedUp' : code,
      message: [message, clone?.text ?? []].flat().join('\n'),
    })
  }
}

/**
 * Restores a key or a cluster from a backup, with the calls that a customer would make on AWS. After a failure or an abort, the original is
 * unchanged and no clone is left, or else the message says what remains.
 */
export const runRestore = (request: ResultRequest, ports: RestorePorts): AsyncResult<Restored> =>
  restore(request, ports).catch((error: unknown) => E.left(problemOf(error)))
