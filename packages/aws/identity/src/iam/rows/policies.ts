import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { numberKey, toAwsTags } from '@hsmlab/aws-kit'
import { arnOfEntity, referenceOf } from '../catalog.ts'
import { documentRefusal, encodeDocument } from '../documents.ts'
import { AWS } from '../given-entities.ts'
import type { ListPoliciesRequest, Policy, PolicyVersion as AwsVersion } from '../model.ts'
import { deleteConflict, limitExceeded, noSuchEntity } from '../refusals.ts'
import {
  answer,
  changeOperation,
  done,
  eventOf,
  listEntities,
  on,
  paginate,
  type Rows,
  type CallContext,
} from '../row.ts'
import type { Entity, PolicyVersion } from '../state/state.ts'
import { commonOf } from '../views.ts'
import { createOperation } from './create.ts'

const VERSIONS_MAX = 5

/** The entities that have a policy attached, and those that use it as their permissions boundary. */
type Uses = Readonly<{ PermissionsPolicy: Entity[]; PermissionsBoundary: Entity[] }>
type UsesOf = (policy: Entity) => Uses

const unused = (): Uses => ({ PermissionsPolicy: [], PermissionsBoundary: [] })

/** Reads the roles, users and groups of the account once. */
const usesIn = ({ catalog, account }: CallContext): UsesOf => {
  const all = new Map<string, Uses>()
  const note = (reference: string, usage: keyof Uses, holder: Entity): void => {
    all.getOrInsertComputed(reference, unused)[usage].push(holder)
  }
  for (const holder of (['role', 'user', 'group'] as const).flatMap((kind) => catalog.all(account, kind))) {
    for (const reference of holder.attached) note(reference, 'PermissionsPolicy', holder)
    if (holder.boundary !== '') note(holder.boundary, 'PermissionsBoundary', holder)
  }
  return (policy) => all.get(referenceOf(policy)) ?? unused()
}

const holdersIn = (uses: Uses, usage?: keyof Uses): ReadonlyArray<Entity> =>
  usage === undefined ? [...new Set([...uses.PermissionsPolicy, ...uses.PermissionsBoundary])] : uses[usage]

const policyView = (policy: Entity, uses: Uses, callContext: CallContext): Policy => ({
  ...commonOf(policy, callContext),
  PolicyName: policy.name,
  PolicyId: policy.id,
  DefaultVersionId: `v${policy.defaultVersion}`,
  AttachmentCount: uses.PermissionsPolicy.length,
  PermissionsBoundaryUsageCount: uses.PermissionsBoundary.length,
  IsAttachable: true,
  UpdateDate: policy.versions.at(-1)?.createdAt,
})

const wholePolicy = (policy: Entity, callContext: CallContext): Readonly<{ Policy: Policy }> => ({
  Policy: {
    ...policyView(policy, usesIn(callContext)(policy), callContext),
    Description: policy.description === '' ? undefined : policy.description,
    Tags: toAwsTags(policy.tags),
  },
})

const versionView = ({ number, createdAt }: Omit<PolicyVersion, 'document'>, defaultVersion: number): AwsVersion => ({
  VersionId: `v${number}`,
  IsDefaultVersion: number === defaultVersion,
  CreateDate: createdAt,
})

const versionOf = (policy: Entity, versionId: string, { partition }: CallContext): Outcome<PolicyVersion> => {
  const version = policy.versions.find(({ number }) => `v${number}` === versionId)
  return version === undefined
    ? noSuchEntity(`Policy ${arnOfEntity(partition, policy)} version ${versionId} does not exist or is not attachable.`)
    : E.right(version)
}

const policiesFor = (
  input: ListPoliciesRequest,
  usesOf: UsesOf,
  { catalog, account }: CallContext,
): ReadonlyArray<Entity> => {
  const { Scope = 'All', OnlyAttached = false, PolicyUsageFilter: usage } = input
  const all = { All: [account, AWS], AWS: [AWS], Local: [account] }[Scope].flatMap((owner) =>
    catalog.all(owner, 'policy'),
  )
  return OnlyAttached || usage === 'PermissionsBoundary'
    ? all.filter((policy) => holdersIn(usesOf(policy), usage).length > 0)
    : all
}

export const policyRows = (): Rows => ({
  CreatePolicy: createOperation('policy', ({ PolicyName }) => PolicyName, wholePolicy),
  GetPolicy: on('policy', (policy, _, callContext) => answer(wholePolicy(policy, callContext))),
  ListPolicies: {
    decide: (input, callContext) => {
      const usesOf = usesIn(callContext)
      return listEntities(input, policiesFor(input, usesOf, callContext), (page) => ({
        Policies: page.map((policy) => policyView(policy, usesOf(policy), callContext)),
      }))
    },
  },
  ListEntitiesForPolicy: on('policy', (policy, input, callContext) => {
    const holders = holdersIn(usesIn(callContext)(policy), input.PolicyUsageFilter)
    const wanted = holders.filter(({ kind }) => kind === (input.EntityFilter?.toLowerCase() ?? kind))
    return listEntities(input, wanted, (page) => ({
      PolicyGroups: page
        .filter(({ kind }) => kind === 'group')
        .map(({ name, id }) => ({ GroupName: name, GroupId: id })),
      PolicyUsers: page.filter(({ kind }) => kind === 'user').map(({ name, id }) => ({ UserName: name, UserId: id })),
      PolicyRoles: page.filter(({ kind }) => kind === 'role').map(({ name, id }) => ({ RoleName: name, RoleId: id })),
    }))
  }),
  DeletePolicy: changeOperation('policy', (policy, _, callContext) => {
    if (holdersIn(usesIn(callContext)(policy)).length > 0)
      return deleteConflict('Cannot delete a policy attached to entities.')
    return policy.versions.length > 1
      ? deleteConflict(
          "This policy has more than one version. Before you delete a policy, you must delete the policy's versions. The default version is deleted with the policy.",
        )
      : done(policy, { type: 'EntityDeleted' })
  }),
})

export const versionRows = (): Rows => ({
  CreatePolicyVersion: changeOperation(
    'policy',
    (policy, { PolicyDocument: document, SetAsDefault = false }, callContext) => {
      const refusal = documentRefusal('managed', document, arnOfEntity(callContext.partition, policy), callContext)
      if (refusal !== undefined) return refusal
      if (policy.versions.length >= VERSIONS_MAX) {
        return limitExceeded(
          `A managed policy can have up to ${VERSIONS_MAX} versions. Before you create a new version, you must delete an existing version.`,
        )
      }
      const [number, createdAt] = [policy.lastVersion + 1, callContext.now]
      return answer(
        { PolicyVersion: versionView({ number, createdAt }, SetAsDefault ? number : policy.defaultVersion) },
        eventOf(policy, { type: 'PolicyVersionCreated', number, document, createdAt }),
        ...(SetAsDefault ? [eventOf(policy, { type: 'DefaultVersionSet', number })] : []),
      )
    },
  ),
  GetPolicyVersion: on('policy', (policy, { VersionId }, callContext) => {
    const version = versionOf(policy, VersionId, callContext)
    if (E.isLeft(version)) return version
    return answer({
      PolicyVersion: {
        ...versionView(version.right, policy.defaultVersion),
        Document: encodeDocument(version.right.document),
      },
    })
  }),
  // Versions are listed newest first.
  ListPolicyVersions: on('policy', ({ versions, defaultVersion }, input) =>
    paginate(
      input,
      versions,
      ({ number }) => numberKey(Number.MAX_SAFE_INTEGER - number),
      (page) => ({
        Versions: page.map((version) => versionView(version, defaultVersion)),
      }),
    ),
  ),
  SetDefaultPolicyVersion: changeOperation('policy', (policy, { VersionId }, callContext) => {
    const version = versionOf(policy, VersionId, callContext)
    return E.isLeft(version) ? version : done(policy, { type: 'DefaultVersionSet', number: version.right.number })
  }),
  DeletePolicyVersion: changeOperation('policy', (policy, { VersionId }, callContext) => {
    const version = versionOf(policy, VersionId, callContext)
    if (E.isLeft(version)) return version
    const { number } = version.right
    return number === policy.defaultVersion
      ? deleteConflict('Cannot delete the default version of a policy.')
      : done(policy, { type: 'PolicyVersionDeleted', number })
  }),
})
