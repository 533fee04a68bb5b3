import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

/**
 * Every event names the entity that it changes. A managed policy is referred to as `ACCOUNT/NAME`, and AWS managed policies have the
 * account `aws`. An empty string means none. Timestamps are microseconds of the Region's time.
 */

const Kind = t.keyof({ role: null, user: null, group: null, policy: null, 'instance-profile': null })
/** The entity type, spelled as in ARNs. */
export type Kind = t.TypeOf<typeof Kind>

const ENTITY = { account: t.string, kind: Kind, name: t.string }
const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))

const EVENTS = {
  /** `document`: the trust policy of a role, or the first version of a policy. */
  EntityCreated: t.strict({
    ...ENTITY,
    path: t.string,
    id: t.string,
    createdAt: t.number,
    tags: Tags,
    description: t.string,
    document: t.string,
    boundary: t.string,
    maxSessionSeconds: t.number,
  }),
  EntityRenamed: t.strict({ ...ENTITY, newName: t.string, path: t.string }),
  EntityDeleted: t.strict(ENTITY),
  TagsSet: t.strict({ ...ENTITY, tags: Tags }),
  RoleUpdated: t.strict({ ...ENTITY, description: t.string, maxSessionSeconds: t.number }),
  TrustPolicySet: t.strict({ ...ENTITY, document: t.string }),
  BoundarySet: t.strict({ ...ENTITY, policy: t.string }),
  InlinePolicyPut: t.strict({ ...ENTITY, policyName: t.string, document: t.string }),
  InlinePolicyDeleted: t.strict({ ...ENTITY, policyName: t.string }),
  PolicyAttached: t.strict({ ...ENTITY, policy: t.string }),
  PolicyDetached: t.strict({ ...ENTITY, policy: t.string }),
  PolicyVersionCreated: t.strict({ ...ENTITY, number: t.number, document: t.string, createdAt: t.number }),
  PolicyVersionDeleted: t.strict({ ...ENTITY, number: t.number }),
  DefaultVersionSet: t.strict({ ...ENTITY, number: t.number }),
  ProfileRoleSet: t.strict({ ...ENTITY, role: t.string }),
  GroupJoined: t.strict({ ...ENTITY, group: t.string }),
  GroupLeft: t.strict({ ...ENTITY, group: t.string }),
  AccessKeyCreated: t.strict({ ...ENTITY, accessKeyId: t.string, sealedSecret: Base64Codec, createdAt: t.number }),
  AccessKeyUpdated: t.strict({ ...ENTITY, accessKeyId: t.string, isActive: t.boolean }),
  AccessKeyDeleted: t.strict({ ...ENTITY, accessKeyId: t.string }),
} as const

type Codecs = typeof EVENTS
export type IamEventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type IamEvent = EventOf<Codecs, keyof Codecs>

/** The log encoding of IAM events. */
export const iamFacts: TableFacts<IamEvent> = tableFacts('a fact of IAM', EVENTS)
