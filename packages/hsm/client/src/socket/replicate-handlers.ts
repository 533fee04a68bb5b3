import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId } from '@hsmlab/domain'
import type { ClientMethods, LocalError, LocalHandlers } from '@hsmlab/operator-api'
import { refusedBy } from '@hsmlab/ports'
import { areHsm2m } from '@hsmlab/protocol'
import type { ClusterUser } from '../api.ts'
import { type Applications, applicationCaller, nothing } from './client-socket.ts'

type ReplicateMethod = 'replicateKey' | 'replicateUser'

/** The messages are those of "AWS CloudHSM Client SDK 5 user replicate failures". */
const downgradeRefusal = (connections: number): LocalError => ({
  code: 'CKR_FUNCTION_FAILED',
  message: `User replicate failed on ${connections} of ${connections} connections`,
  cure: 'Users cannot be replicated from hsm2m.medium to hsm1.medium. Create the user there.',
})
const INCONSISTENT = E.left({
  code: 'CKR_FUNCTION_FAILED',
  message: 'Specified user is inconsistent across the cluster',
})

/** Replicates keys and users from one cluster to its clone. The connection has a login on both. */
export const replicateHandlers = (applications: Applications): Pick<LocalHandlers<ClientMethods>, ReplicateMethod> => {
  const ask = applicationCaller(applications)
  /** Also fails if an HSM type cannot be read, so that the rule is never skipped. */
  const checkDirection = async (from: ClusterId | undefined, to: ClusterId): Promise<E.Either<LocalError, unknown>> => {
    const source = await ask(from, ({ hsmInfo }) => hsmInfo())
    if (E.isLeft(source) || !areHsm2m(source.right)) return source
    const destination = await ask(to, ({ hsmInfo }) => hsmInfo())
    if (E.isLeft(destination) || areHsm2m(destination.right)) return destination
    return E.left(downgradeRefusal(destination.right.length))
  }
  /** Applies the rules of strict mode to the source cluster. Returns the user, for the comparison with the destination. */
  const checkSource = async (
    from: ClusterId | undefined,
    to: ClusterId,
    username: string,
  ): Promise<E.Either<LocalError, ClusterUser | undefined>> => {
    const strictness = applications.strictness()
    if (!strictness.isChecked()) return E.right(undefined)
    const checked = await checkDirection(from, to)
    if (E.isLeft(checked) && strictness.refuses('user-downgrade')) return refusedBy('user-downgrade', checked)
    const users = await ask(from, ({ listUsers }) => listUsers())
    if (E.isLeft(users)) return strictness.enforces('user-attributes') ? users : E.right(undefined)
    const user = users.right.find((other) => other.username === username)
    const isInconsistent = user?.mfa === 'inconsistent' || user?.quorum === 'inconsistent'
    return isInconsistent && strictness.refuses('user-attributes')
      ? refusedBy('user-attributes', INCONSISTENT)
      : E.right(user)
  }
  return {
    replicateKey: async ({ clusterId, destinationClusterId, handle }) => {
      const key = await ask(clusterId, ({ maskedKey }) => maskedKey(handle))
      if (E.isLeft(key)) return key
      return nothing(await ask(destinationClusterId, ({ adoptKey }) => adoptKey(key.right)))
    },
    replicateUser: async ({ clusterId, destinationClusterId, username, role }) => {
      const user = await ask(clusterId, ({ maskedUser }) => maskedUser(username, role))
      if (E.isLeft(user)) return user
      const source = await checkSource(clusterId, destinationClusterId, username)
      if (E.isLeft(source)) return source
      return nothing(await ask(destinationClusterId, ({ adoptUser }) => adoptUser(user.right, source.right)))
    },
  }
}
