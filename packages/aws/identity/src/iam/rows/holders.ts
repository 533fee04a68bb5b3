import * as E from 'fp-ts/lib/Either.js'
import type { Outcome, Refusal } from '@hsmlab/aws-front'
import { arnOfEntity, referenceOf } from '../catalog.ts'
import { documentRefusal, encodeDocument, sizeOf } from '../documents.ts'
import type { AttachedPolicy } from '../model.ts'
import { inUse, limitExceeded, noSuchEntity, overQuota } from '../refusals.ts'
import {
  answer,
  changeOperation,
  type EmptyOutput,
  done,
  type ListRequest,
  listEntities,
  type EntityRequest,
  on,
  type PageRequest,
  paginate,
  type PageEnd,
  policyWithArn,
  type Row,
  type Rows,
} from '../row.ts'
import { type Entity, type InlinePolicy, isSameName } from '../state/state.ts'
import { attachable } from './create.ts'

/**
 * The kinds of entity that can have policies. `inlineSizeMax` limits the total size of an entity's inline policies ("IAM and AWS STS
 * quotas").
 */
const HOLDERS = {
  role: { inlineSizeMax: 10_240, quota: 'PoliciesPerRole', attachedMax: 20 },
  user: { inlineSizeMax: 2048, quota: 'PoliciesPerUser', attachedMax: 10 },
  group: { inlineSizeMax: 5120, quota: 'PoliciesPerGroup', attachedMax: 10 },
} as const
type Holder = keyof typeof HOLDERS

type OfInline = EntityRequest & Readonly<{ PolicyName: string }>
type OfManaged = EntityRequest & Readonly<{ PolicyArn: string }>

/** The error for deleting a role, user or group that still has policies. */
export const policiesInUse = ({ attached, inline }: Entity): Refusal | undefined => {
  if (attached.length > 0) return inUse('detach all policies')
  return inline.length > 0 ? inUse('delete policies') : undefined
}

const inlineOf = ({ kind, inline }: Entity, name: string): Outcome<InlinePolicy> => {
  const policy = inline.find((one) => isSameName(one.name, name))
  return policy === undefined ? noSuchEntity(`The ${kind} policy with name ${name} cannot be found.`) : E.right(policy)
}

const putInline = (kind: Holder): Row<OfInline & Readonly<{ PolicyDocument: string }>, EmptyOutput> =>
  changeOperation(kind, (entity, { PolicyName: policyName, PolicyDocument: document }, callContext) => {
    const refusal = documentRefusal('inline', document, arnOfEntity(callContext.partition, entity), callContext)
    if (refusal !== undefined) return refusal
    const { inlineSizeMax } = HOLDERS[kind]
    const others = entity.inline.filter(({ name }) => !isSameName(name, policyName))
    return others.reduce((size, other) => size + sizeOf(other.document), sizeOf(document)) > inlineSizeMax
      ? limitExceeded(`Maximum policy size of ${inlineSizeMax} bytes exceeded for ${kind} ${entity.name}`)
      : done(entity, { type: 'InlinePolicyPut', policyName, document })
  })

const getInline = <Owner>(
  kind: Holder,
  owner: (name: string) => Owner,
): Row<OfInline, Owner & Readonly<{ PolicyName: string; PolicyDocument: string }>> =>
  on(kind, (entity, { PolicyName }) => {
    const policy = inlineOf(entity, PolicyName)
    if (E.isLeft(policy)) return policy
    return answer({
      ...owner(entity.name),
      PolicyName: policy.right.name,
      PolicyDocument: encodeDocument(policy.right.document),
    })
  })

const deleteInline = (kind: Holder): Row<OfInline, EmptyOutput> =>
  changeOperation(kind, (entity, { PolicyName: policyName }) => {
    const policy = inlineOf(entity, policyName)
    return E.isLeft(policy) ? policy : done(entity, { type: 'InlinePolicyDeleted', policyName })
  })

const listInline = (
  kind: Holder,
): Row<EntityRequest & PageRequest, PageEnd & Readonly<{ PolicyNames: ReadonlyArray<string> }>> =>
  on(kind, ({ inline }, input) =>
    paginate(
      input,
      inline,
      ({ name }) => name,
      (page) => ({ PolicyNames: page.map(({ name }) => name) }),
    ),
  )

const attach = (kind: Holder): Row<OfManaged, EmptyOutput> =>
  changeOperation(kind, (entity, { PolicyArn }, callContext) => {
    const policy = attachable(PolicyArn, callContext)
    if (E.isLeft(policy)) return policy
    if (entity.attached.includes(policy.right)) return done(entity)
    const { quota, attachedMax } = HOLDERS[kind]
    return entity.attached.length >= attachedMax
      ? overQuota(quota, attachedMax)
      : done(entity, { type: 'PolicyAttached', policy: policy.right })
  })

const detach = (kind: Holder): Row<OfManaged, EmptyOutput> =>
  changeOperation(kind, (entity, { PolicyArn }, callContext) => {
    const policy = policyWithArn(PolicyArn, callContext)
    return policy === undefined || !entity.attached.includes(referenceOf(policy))
      ? noSuchEntity(`Policy ${PolicyArn} was not found.`)
      : done(entity, { type: 'PolicyDetached', policy: referenceOf(policy) })
  })

const listAttached = (
  kind: Holder,
): Row<EntityRequest & ListRequest, PageEnd & Readonly<{ AttachedPolicies: ReadonlyArray<AttachedPolicy> }>> =>
  on(kind, ({ attached }, input, { catalog, partition }) =>
    listEntities(
      input,
      attached.flatMap((reference) => catalog.policy(reference) ?? []),
      (page) => ({
        AttachedPolicies: page.map((policy) => ({
          PolicyName: policy.name,
          PolicyArn: arnOfEntity(partition, policy),
        })),
      }),
    ),
  )

const putBoundary = (kind: Holder): Row<EntityRequest & Readonly<{ PermissionsBoundary: string }>, EmptyOutput> =>
  changeOperation(kind, (entity, { PermissionsBoundary }, callContext) => {
    const policy = attachable(PermissionsBoundary, callContext)
    return E.isLeft(policy) ? policy : done(entity, { type: 'BoundarySet', policy: policy.right })
  })

const deleteBoundary = (kind: Holder): Row<EntityRequest, EmptyOutput> =>
  changeOperation(kind, (entity) => done(entity, { type: 'BoundarySet', policy: '' }))

/** Inline policies, attachments and permissions boundaries. */
export const holderRows = (): Rows => ({
  PutRolePolicy: putInline('role'),
  GetRolePolicy: getInline('role', (RoleName) => ({ RoleName })),
  DeleteRolePolicy: deleteInline('role'),
  ListRolePolicies: listInline('role'),
  AttachRolePolicy: attach('role'),
  DetachRolePolicy: detach('role'),
  ListAttachedRolePolicies: listAttached('role'),
  PutRolePermissionsBoundary: putBoundary('role'),
  DeleteRolePermissionsBoundary: deleteBoundary('role'),
  PutUserPolicy: putInline('user'),
  GetUserPolicy: getInline('user', (UserName) => ({ UserName })),
  DeleteUserPolicy: deleteInline('user'),
  ListUserPolicies: listInline('user'),
  AttachUserPolicy: attach('user'),
  DetachUserPolicy: detach('user'),
  ListAttachedUserPolicies: listAttached('user'),
  PutUserPermissionsBoundary: putBoundary('user'),
  DeleteUserPermissionsBoundary: deleteBoundary('user'),
  PutGroupPolicy: putInline('group'),
  GetGroupPolicy: getInline('group', (GroupName) => ({ GroupName })),
  DeleteGroupPolicy: deleteInline('group'),
  ListGroupPolicies: listInline('group'),
  AttachGroupPolicy: attach('group'),
  DetachGroupPolicy: detach('group'),
  ListAttachedGroupPolicies: listAttached('group'),
})
