import * as E from 'fp-ts/lib/Either.js'
import type { Tag } from '@hsmlab/domain/cluster'
import { parseJson } from '@hsmlab/event-sourcing'
import { type Policies, type Policy, PolicyCodec } from '@hsmlab/policy'
import type { Identity } from '../access/identity.ts'
import { factsOf, type OpenedSession, type SessionFacts } from '../access/sessions.ts'
import { type Directory, identityOf } from './directory.ts'
import type { AccessKey } from './iam-file.ts'

/** The holder of a key, the key, and the policies that decide what the holder may do. */
export type Signer = Readonly<{
  accessKeyId: string
  secretAccessKey: string
  sessionToken?: string | undefined
  session?: SessionFacts | undefined
  /** Of the user or role. */
  tags?: ReadonlyArray<Tag> | undefined
  identity: Identity
  /** Of a federated user: the user whose permissions the session has a part of. */
  grantor?: Identity | undefined
  policies: Pick<Policies, 'identity' | 'identityNames' | 'boundary' | 'session'>
}>

const identityBased = ({ kind, policies, policyNames, boundary }: AccessKey['principal']): Signer['policies'] =>
  kind === 'root' ? {} : { identity: policies, identityNames: policyNames, boundary }

/** By a long-lived key; `undefined`: there is no such key, or it is inactive. */
export const signerOfKey = (key: AccessKey | undefined): Signer | undefined => {
  if (key === undefined || key.isInactive === true) return undefined
  const { principal, ...credentials } = key
  return { ...credentials, identity: identityOf(principal), tags: principal.tags, policies: identityBased(principal) }
}

/** A session without a policy, or with one that can no longer be read, has no permissions. */
const documentsOf = (policy: string | undefined): ReadonlyArray<Policy> => {
  const read = PolicyCodec.decode(parseJson(policy))
  return E.isRight(read) ? [read.right] : []
}

/** By temporary credentials; `undefined`: the user or role behind them is gone, even if a new one has its name. */
export const signerOfSession = (
  directory: Directory,
  session: OpenedSession & Readonly<{ sessionToken: string | undefined }>,
): Signer | undefined => {
  const { identity, grantor, policy, policyArns, accessKeyId, secretAccessKey, sessionToken } = session
  const person = directory.personOf(grantor ?? identity)
  if (person === undefined || person.id !== (grantor ?? identity).id) return undefined
  const isNarrowed = policy !== undefined || policyArns !== undefined || identity.kind === 'federated'
  const managed = (policyArns ?? []).map((arn) => directory.policyOf(identity.account, arn) ?? [])
  const policies = {
    ...identityBased(person),
    ...(isNarrowed ? { session: [...documentsOf(policy), ...managed] } : {}),
  }
  return {
    accessKeyId,
    secretAccessKey,
    sessionToken,
    session: factsOf(session),
    tags: person.tags,
    identity,
    grantor,
    policies,
  }
}
