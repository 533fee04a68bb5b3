import * as E from 'fp-ts/lib/Either.js'
import type { ListenerIdentity } from '@hsmlab/protocol'
import { unreachableFailure } from '../failure.ts'
import type { ClientResult } from '../api.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { Cluster } from '../state.ts'

/** All HSMs have the cluster's key, so the first response is enough. */
export const certifyListener = async (cluster: Cluster): ClientResult<ListenerIdentity> => {
  let why = unreachableFailure(cluster)
  for (const link of cluster.links.filter(({ alive }) => alive)) {
    const answer = await ask(cluster, link, 'certifyDoor', {}, { session: 0, silenceTimeout: ABSENT_MILLIS })
    if (E.isRight(answer)) return answer
    why = answer.left.failure
  }
  return E.left(why)
}
