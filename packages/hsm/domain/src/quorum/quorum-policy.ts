import * as t from 'io-ts'

/** A token's lifetime in seconds, before and after its approval. */
export const TokenTimeouts = t.strict({ generated: t.number, approved: t.number })
export type TokenTimeouts = t.TypeOf<typeof TokenTimeouts>

/** The number of approvals that each admin service requires. 1 turns quorum off. */
export const QuorumValues = t.strict({ user: t.number, quorum: t.number, cluster: t.number })
export type QuorumValues = t.TypeOf<typeof QuorumValues>

export const QuorumPolicy = t.strict({ values: QuorumValues, timeouts: TokenTimeouts })
export type QuorumPolicy = t.TypeOf<typeof QuorumPolicy>

/** The defaults from "Manage quorum authentication": quorum is off, and tokens last ten minutes. */
export const INITIAL_QUORUM_POLICY: QuorumPolicy = {
  values: { user: 1, quorum: 1, cluster: 1 },
  timeouts: { generated: 600, approved: 600 },
}

export const QUORUM_VALUE_MAX = 8

/** The number of approvals required to manage and to use a key. Both are fixed when the key is created. */
export const KeyQuorum = t.strict({ manage: t.number, use: t.number })
export type KeyQuorum = t.TypeOf<typeof KeyQuorum>
