import * as E from 'fp-ts/lib/Either.js'
import { parseJson } from '@hsmlab/base'
import type { Tag } from '@hsmlab/domain/cluster'
import { type Policies, type Policy, PolicyCodec } from '@hsmlab/policy'
import type { Identity } from '../access/identity.ts'
import { factsOf, type OpenedSession, type SessionFacts } from '../access/sessions.ts'
import { type Directory, identityOf } from './directory.ts'
import type { AccessKey } from './iam-file.ts'

/** An access key, its owner, and the policies that apply to the owner. */
export type Signer = Readonly<{
  accessKeyId: string
  secretAccessKey: string
  sessionToken?: string | undefined
  session?: SessionFacts | undefined
  /** The tags of the user or role. */
  tags?: ReadonlyArray<Tag> | undefined
  identity: Identity
  /** For a federated user, the IAM user whose permissions limit the session. */
  grantor?: Identity | undefined
  policies: Pick<Policies, 'identity' | 'identitySources' | 'boundary' | 'session'>
}>

const identityBased = ({ kind, policies, policySources, boundary }: AccessKey['principal']): Signer['policies'] =>
  kind === 'root' ? {} : { identity: policies, identitySources: policySources, boundary }

/** The signer for a long-term key. Returns `undefined` if the key is unknown or inactive. */
export const signerOfKey = (key: AccessKey | undefined): Signer | undefined => {
  if (key === undefined || key.isInactive === true) return undefined
  const { principal, ...credentials } = key
  return { ...credentials, identity: identityOf(principal), tags: principal.tags, policies: identityBased(principal) }
}

/** A missing or unparsable session policy allows nothing. */
const documentsOf = (policy: string | undefined): ReadonlyArray<Policy> => {
  const read = PolicyCodec.decode(parseJson(policy))
  return E.isRight(read) ? [read.right] : []
}

/** The signer for temporary credentials. Returns `undefined` if their user or role was deleted, even if its name was reused. */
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
