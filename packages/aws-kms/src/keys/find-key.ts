import * as E from 'fp-ts/lib/Either.js'
import { type Caller, identityArn, type Outcome } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf, parseAccountArn, parseArn, partitionOf } from '@hsmlab/policy'
import { invalidKeyId, noSuchAlias, noSuchKey, refuse, refuseBecause } from '../refusals.ts'
import type { KmsKey, KmsState } from '../state/state.ts'

const KEY_ID = /^(?:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|mrk-[0-9a-f]{32})$/
const RESOURCE = /^(key|alias)\/./

export const keyArn = (accountRegion: AccountRegion, keyId: string): string =>
  arnOf('kms', accountRegion, `key/${keyId}`)
/** `name` includes the prefix `alias/`. */
export const aliasArn = (accountRegion: AccountRegion, name: string): string => arnOf('kms', accountRegion, name)

/** A key, and the alias that the request used for it. */
export type FoundKey = Readonly<{ key: KmsKey; alias?: string }>

/**
 * The error for a key of another account. It does not reveal whether the key exists ("Allowing users in other accounts to use a KMS key").
 */
export const foreignRefusal = ({ identity, accountRegion }: Caller, action: string, arn: string): string =>
  `User: ${identityArn(identity, partitionOf(accountRegion.region))} is not authorized to perform: ${action} on resource: ${arn} because the resource does not exist in this Region, no resource-based policies allow access, or a resource-based policy explicitly denies access`

const noForeignKey = (caller: Caller, action: string, arn: string): Outcome<never> =>
  refuseBecause(
    'AccessDeniedException',
    foreignRefusal(caller, action, arn),
    `${arn} does not exist, and is not of the caller's account ${caller.accountRegion.account}.`,
    'Check the account in the ARN.',
  )

const named = (state: KmsState, caller: Caller, action: string, arn: string): Outcome<KmsKey> => {
  const key = state.keys.get(arn)
  if (key !== undefined) return E.right(key)
  return parseArn(arn)?.account === caller.accountRegion.account ? noSuchKey(arn) : noForeignKey(caller, action, arn)
}

const aliased = (state: KmsState, caller: Caller, action: string, arn: string): Outcome<FoundKey> => {
  const alias = state.aliases.get(arn)
  if (alias === undefined) {
    return parseArn(arn)?.account === caller.accountRegion.account
      ? noSuchAlias(arn)
      : noForeignKey(caller, action, arn)
  }
  return E.map((key: KmsKey) => ({ key, alias: alias.name }))(named(state, caller, action, alias.keyArn))
}

/**
 * Finds a key by its id or ARN. If the operation accepts aliases, `keyId` may also be an alias name or alias ARN. `action` is an IAM action
 * such as `kms:Encrypt`.
 */
export const findKey = (
  state: KmsState,
  caller: Caller,
  keyId: string,
  { action, takesAlias }: Readonly<{ action: string; takesAlias: boolean }>,
): Outcome<FoundKey> => {
  const { accountRegion } = caller
  const { service, region = '', resource = '' } = parseAccountArn(keyId) ?? {}
  const kind = service === 'kms' && region !== '' ? RESOURCE.exec(resource)?.[1] : undefined
  if (kind !== undefined && region !== accountRegion.region) return refuse('NotFoundException', `Invalid arn ${region}`)
  if (kind === 'key') return E.map((key: KmsKey) => ({ key }))(named(state, caller, action, keyId))
  if (takesAlias && kind === 'alias') return aliased(state, caller, action, keyId)
  if (takesAlias && keyId.startsWith('alias/')) return aliased(state, caller, action, aliasArn(accountRegion, keyId))
  if (!KEY_ID.test(keyId)) return invalidKeyId(keyId)
  return E.map((key: KmsKey) => ({ key }))(named(state, caller, action, keyArn(accountRegion, keyId)))
}
