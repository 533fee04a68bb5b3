import * as E from 'fp-ts/lib/Either.js'
import type { Directory, Principal } from '@hsmlab/aws-front'
import { awsCommand, fromBase64, toBase64 } from '@hsmlab/base'
import type { SealedSecrets } from '@hsmlab/event-store'
import { type Policy, PolicyCodec, type PolicySource, readDocument } from '@hsmlab/policy'
import type { Catalog } from './catalog.ts'
import { AWS } from './given-entities.ts'
import type { Entity } from './state/state.ts'

type PolicyText = Readonly<{ document: string }>

const UNREADABLE: Policy = [
  {
    effect: 'Deny',
    actions: { patterns: ['*'], isExcluded: false },
    resources: { patterns: ['*'], isExcluded: false },
    conditions: {},
    hasVariables: false,
  },
]

const inlineSource = ({ kind, name: holder }: Entity, name: string): PolicySource => ({
  name,
  change: `with ${awsCommand(`iam put-${kind}-policy --${kind}-name ${holder} --policy-name ${name}`)}`,
})

const managedSource = ({ kind, name: holder }: Entity, reference: string): PolicySource => ({
  name: reference.replace(/.*\//, ''),
  change: reference.startsWith(`${AWS}/`)
    ? `in a copy of AWS's policy, and remove the original with ${awsCommand(`iam detach-${kind}-policy --${kind}-name ${holder}`)}`
    : `with ${awsCommand('iam create-policy-version --set-as-default')}`,
})

/** The users and roles that were created through the API, for signature and permission checks. */
export const directoryOf = (catalogNow: () => Catalog, secrets: SealedSecrets): Directory => {
  const known = new WeakMap<PolicyText, Policy>()
  /** A document that can no longer be parsed denies everything, because it may have contained a Deny. */
  const read = (written: PolicyText): Policy =>
    known.getOrInsertComputed(written, () => E.getOrElse(() => UNREADABLE)(readDocument(PolicyCodec, written.document)))
  /** A missing policy, for example after a log repair, allows nothing. */
  const inForce = (policy: Entity | undefined): Policy => {
    const version = policy?.versions.find(({ number }) => number === policy.defaultVersion)
    return version === undefined ? [] : read(version)
  }

  const principalOf = (catalog: Catalog, entity: Entity, kind: 'user' | 'role'): Principal => {
    const { account, name, path, id, tags, groups, boundary, trustPolicy, maxSessionSeconds } = entity
    const holders = [entity, ...groups.flatMap((group) => catalog.find({ account, kind: 'group', name: group }) ?? [])]
    const named = holders.flatMap((holder) => [
      ...holder.inline.map((policy) => [inlineSource(holder, policy.name), read(policy)] as const),
      ...holder.attached.map(
        (reference) => [managedSource(holder, reference), inForce(catalog.policy(reference))] as const,
      ),
    ])
    return {
      account,
      kind,
      name,
      path,
      id,
      tags,
      policies: named.map(([, policy]) => policy),
      policySources: named.map(([source]) => source),
      boundary: boundary === '' ? undefined : inForce(catalog.policy(boundary)),
      ...(kind === 'role' && { trustPolicy, maxSessionSeconds }),
    }
  }

  return {
    personOf: ({ account, kind, name }) => {
      if (kind !== 'user' && kind !== 'role') return undefined
      const catalog = catalogNow()
      const entity = catalog.find({ account, kind, name })
      return entity === undefined || entity.isOfFile === true ? undefined : principalOf(catalog, entity, kind)
    },
    keyOf: (accessKeyId) => {
      const catalog = catalogNow()
      const user = catalog.ownerOf(accessKeyId)
      const { sealedSecret, isActive } = user?.keys.find((key) => key.accessKeyId === accessKeyId) ?? {}
      const secret = sealedSecret && secrets.open(accessKeyId, fromBase64(sealedSecret))
      if (user === undefined || secret === undefined) return undefined
      return {
        accessKeyId,
        secretAccessKey: toBase64(secret),
        isInactive: isActive !== true,
        principal: principalOf(catalog, user, 'user'),
      }
    },
    policyOf: (account, arn) => {
      const policy = catalogNow().policyAt(account, arn)
      return policy && inForce(policy)
    },
  }
}
