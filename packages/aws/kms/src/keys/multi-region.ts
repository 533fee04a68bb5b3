import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, type Refusal, refuse, refuseBecause, type Table } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { askAboutKey } from '../access/ask-about-key.ts'
import { asksToCreate } from '../access/account-asks.ts'
import { checkPolicy } from '../access/check-policy.ts'
import { defaultPolicy } from '../access/key-policy.ts'
import { change, decided, type Kms } from '../kms.ts'
import { invalid, invalidState, keyCommand, unsupported } from '../refusals.ts'
import { type Input, onKey, type Output } from '../rows.ts'
import type { Material } from '../state/events.ts'
import { isPrimary, type KmsKey, relatedKeys } from '../state/state.ts'
import { keyCreated } from './create-key.ts'
import { keyArn } from './find-key.ts'
import { awaitedFrom } from './imported-materials.ts'
import { inState, whenEnabled } from './key-state.ts'
import { asCreating, metadataOf } from './metadata.ts'
import { awsTagsOf, checkTags, tagsOf } from './tags.ts'

const REGION = /^[a-z]{2}(-[a-z]+)+-\d$/

const onlyMultiRegion = ({ arn, primaryRegion }: KmsKey): Outcome<void> =>
  primaryRegion === undefined ? unsupported(`${arn} is not a multi-region key.`) : E.right(undefined)

const noReplica = ({ arn, keyId }: KmsKey, region: string): Refusal =>
  refuseBecause(
    'ValidationException',
    `${keyId} does not have a replica key in the specified Region.`,
    `${arn} has no replica key in ${region}.`,
    `Create it with: ${keyCommand('replicate-key', arn, '--replica-region', region)}`,
  )

/** A replica shares the key material, but has its own policy, tags and description. Imported material must be imported again. */
const materialsFor = ({ origin, materials }: KmsKey): ReadonlyArray<Material> =>
  origin === 'EXTERNAL'
    ? []
    : materials.flatMap(({ materialId, sealed }) => (sealed === undefined ? [] : [{ materialId, sealed }]))

const replicateKey = async (
  kms: Kms,
  key: KmsKey,
  input: Input<'ReplicateKey'>,
  call: Call,
): Promise<Outcome<Output<'ReplicateKey'>>> => {
  const multi = onlyMultiRegion(key)
  if (E.isLeft(multi)) return multi
  if (!isPrimary(key)) return unsupported(`${key.arn} is not a multi-region primary key.`)
  const { ReplicaRegion: region, Policy: given, BypassPolicyLockoutSafetyCheck: bypasses } = input
  if (!REGION.test(region)) return invalid(`${region} is not the name of an AWS Region.`)
  const accountRegion = { account: key.account, region }
  const arn = keyArn(accountRegion, key.keyId)
  const tags = checkTags(tagsOf(input.Tags))
  if (E.isLeft(tags)) return tags
  const policy = given ?? defaultPolicy(key.account, region)
  if (given !== undefined) {
    const checked = checkPolicy(kms, { ...key, arn, region, policy, tags: tags.right }, call, bypasses)
    if (E.isLeft(checked)) return checked
  }
  const done = await change(kms, (state) => {
    const newest = state.keys.get(key.arn) ?? key
    const usable = inState(state, newest)
    if (E.isLeft(usable)) return usable
    if (state.keys.has(arn)) {
      return refuse('AlreadyExistsException', 'You can create only one replica of each primary key in each AWS Region.')
    }
    const created = keyCreated(accountRegion, {
      keyId: key.keyId,
      spec: key.spec,
      usage: key.usage,
      origin: key.origin,
      manager: key.manager,
      description: input.Description ?? '',
      policy,
      tags: tags.right,
      materials: materialsFor(newest),
      primaryRegion: key.region,
    })
    const { origin, rotation } = newest
    const awaited = origin === 'EXTERNAL' ? [awaitedFrom(newest, arn)] : []
    return decided(
      [created, ...awaited, ...(rotation ? [{ type: 'KeyRotationEnabled', arn, ...rotation } as const] : [])],
      {},
    )
  })
  if (E.isLeft(done)) return done
  const state = kms.log.state()
  const replica = state.keys.get(arn)
  return E.right({
    ReplicaKeyMetadata: replica && asCreating(metadataOf(state, replica)),
    ReplicaPolicy: policy,
    ReplicaTags: awsTagsOf(tags.right),
  })
}

export const multiRegionRows = (kms: Kms): Table<Operations> => ({
  ReplicateKey: onKey(kms, 'ReplicateKey', {
    circumstances: ({ ReplicaRegion }) => ({ conditions: { 'kms:ReplicaRegion': ReplicaRegion } }),
    alsoAsks: ({ ReplicaRegion: region, Tags, BypassPolicyLockoutSafetyCheck: bypasses }, key, call) =>
      asksToCreate(call, { ...key, region }, tagsOf(Tags), bypasses),
    run: ({ key }, input, call) => replicateKey(kms, key, input, call),
  }),
  UpdatePrimaryRegion: onKey(kms, 'UpdatePrimaryRegion', {
    circumstances: ({ PrimaryRegion }) => ({ conditions: { 'kms:PrimaryRegion': PrimaryRegion } }),
    // The caller also needs the permission on the replica that becomes the primary key.
    alsoAsks: ({ PrimaryRegion: region }, key, call) =>
      relatedKeys(kms.log.state(), key)
        .filter((replica) => replica.region === region && replica.arn !== key.arn)
        .map((replica) =>
          askAboutKey(kms, { key: replica }, call, 'kms:UpdatePrimaryRegion', {
            conditions: { 'kms:PrimaryRegion': region, 'aws:RequestedRegion': region },
          }),
        ),
    run: ({ key }, { PrimaryRegion: primaryRegion }) =>
      change(kms, (state) => {
        const multi = onlyMultiRegion(key)
        if (E.isLeft(multi)) return multi
        // A concurrent call may have demoted the key.
        if (!isPrimary(state.keys.get(key.arn) ?? key)) return invalidState(key.arn, 'not a multi-Region primary key')
        const usable = inState(state, key)
        if (E.isLeft(usable)) return usable
        const related = relatedKeys(state, key)
        const next = related.find(({ region }) => region === primaryRegion)
        if (next === undefined) return noReplica(key, primaryRegion)
        const ready = whenEnabled(kms, next)
        if (E.isLeft(ready)) return ready
        return decided(
          related.map(({ arn }) => ({ type: 'PrimaryRegionUpdated', arn, primaryRegion })),
          {},
        )
      }),
  }),
})
