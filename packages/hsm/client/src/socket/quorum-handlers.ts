import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { ClientMethods, LocalHandlers } from '@hsmlab/operator-api'
import { type Applications, applicationCaller, nothing } from './client-socket.ts'

type QuorumMethod =
  | 'quorumValues'
  | 'setQuorumValue'
  | 'tokenTimeouts'
  | 'setTokenTimeouts'
  | 'issueToken'
  | 'approveToken'
  | 'listTokens'
  | 'deleteTokens'
  | 'registerQuorumKey'
  | 'challenges'

export const quorumHandlers = (applications: Applications): Pick<LocalHandlers<ClientMethods>, QuorumMethod> => {
  const ask = applicationCaller(applications)
  return {
    quorumValues: ({ clusterId }) => ask(clusterId, ({ quorum }) => quorum.values()),
    setQuorumValue: async ({ clusterId, service, value }) =>
      nothing(await ask(clusterId, ({ quorum }) => quorum.setValue(service, value))),
    tokenTimeouts: ({ clusterId }) => ask(clusterId, ({ quorum }) => quorum.timeouts()),
    setTokenTimeouts: async ({ clusterId, ...timeouts }) =>
      nothing(await ask(clusterId, ({ quorum }) => quorum.setTimeouts(timeouts))),
    issueToken: async ({ clusterId, service, key }) => {
      const issued = await ask(clusterId, ({ quorum }) => quorum.issue(service, key as KeyHandle | 0))
      return E.isLeft(issued) ? issued : E.right({ approvalData: issued.right })
    },
    approveToken: async ({ clusterId, approvalData, signatures }) =>
      nothing(await ask(clusterId, ({ quorum }) => quorum.approve(approvalData, signatures))),
    listTokens: async ({ clusterId }) => {
      const tokens = await ask(clusterId, ({ quorum }) => quorum.tokens())
      return E.isLeft(tokens) ? tokens : E.right({ tokens: tokens.right })
    },
    deleteTokens: async ({ clusterId, scope }) =>
      nothing(await ask(clusterId, ({ quorum }) => quorum.deleteTokens(scope))),
    registerQuorumKey: async ({ clusterId, publicKey, approvalData, signature }) =>
      nothing(await ask(clusterId, ({ quorum }) => quorum.register(publicKey, approvalData, signature))),
    challenges: async ({ clusterId }) => {
      const found = await ask(clusterId, ({ quorum }) => quorum.challenges())
      return E.isLeft(found) ? found : E.right({ challenges: found.right })
    },
  }
}
