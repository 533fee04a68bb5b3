import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { AdminService, KeyService, QuorumService } from '@hsmlab/domain/hsm'
import { ApprovalSignature } from '@hsmlab/protocol'
import { Cluster, inconsistent, Nothing, params } from './cluster-params.ts'

const agreedNumber = t.union([t.number, inconsistent])

/** The challenges of the HSMs and their signatures. */
export const SignedChallenges = t.readonlyArray(t.strict({ unsigned: Base64Codec, signed: Base64Codec }))

/** A quorum token on all HSMs ("quorum token-sign list"). For keys it counts the fewest tokens of a kind on one HSM. */
export const LocalToken = t.union([
  t.strict({ username: t.string, service: KeyService, key: t.number, count: t.number }),
  t.strict({
    username: t.string,
    service: AdminService,
    required: t.number,
    approvals: t.number,
    seconds: t.number,
    coverage: t.union([t.literal('full'), inconsistent]),
  }),
])
export type LocalToken = t.TypeOf<typeof LocalToken>

/** The methods for quorum approval and MFA, for `cloudhsm-cli`. */
export const QUORUM_METHODS = {
  quorumValues: {
    params: Cluster,
    result: t.strict({ user: agreedNumber, quorum: agreedNumber, cluster: agreedNumber }),
  },
  setQuorumValue: { params: params({ service: AdminService, value: t.number }), result: Nothing },
  tokenTimeouts: { params: Cluster, result: t.strict({ generated: agreedNumber, approved: agreedNumber }) },
  setTokenTimeouts: {
    params: t.intersection([t.exact(t.partial({ generated: t.number, approved: t.number })), Cluster]),
    result: Nothing,
  },
  /** `key` is 0 for the services of admins. */
  issueToken: {
    params: params({ service: QuorumService, key: t.number }),
    result: t.strict({ approvalData: Base64Codec }),
  },
  approveToken: {
    params: params({ approvalData: Base64Codec, signatures: t.readonlyArray(ApprovalSignature) }),
    result: Nothing,
  },
  listTokens: { params: Cluster, result: t.strict({ tokens: t.readonlyArray(LocalToken) }) },
  deleteTokens: { params: params({ scope: t.keyof({ user: null, all: null }) }), result: Nothing },
  /** Registers a key of the logged-in user. */
  registerQuorumKey: {
    params: params({ publicKey: Base64Codec, approvalData: Base64Codec, signature: Base64Codec }),
    result: Nothing,
  },
  /** One challenge for each HSM, valid for the next `login` or `changePassword`. */
  challenges: { params: Cluster, result: t.strict({ challenges: t.readonlyArray(Base64Codec) }) },
} as const
