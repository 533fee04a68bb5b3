import * as E from 'fp-ts/lib/Either.js'
import { type Caller, identityArn, type Outcome, type Refusal, refuse, refuseBecause } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf, parseAccountArn, parseArn, partitionOf } from '@hsmlab/policy'
import { invalidArn, invalidKeyId, noSuchAlias, noSuchKey } from '../refusals.ts'
import type { KmsKey, KmsState } from '../state/state.ts'

const KEY_ID = /^(?:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|mrk-[0-9a-f]{32})$/
const RESOURCE = /^(key|alias)\/./

export const keyArn = (accountRegion: AccountRegion, keyId: string): string =>
  arnOf('kms', accountRegion, `key/${keyId}`)
/** `name` includes the prefix `alias/`. */
export const aliasArn = (accountRegion: AccountRegion, name: string): string => arnOf('kms', accountRegion, name)

/** A key, and the alias that the request used for it. */
export type FoundKey = Readonly<{ key: KmsKey; alias?: string }>

/** The access-denied message that does not reveal whether a resource exists. */
export const concealingRefusal = (
  { identity, accountRegion }: Caller,
  action: string,
  resource = 'this resource',
): string =>
  `User: ${identityArn(identity, partitionOf(accountRegion.region))} is not authorized to perform: ${action} on ${resource} because the resource does not exist in this Region, no resource-based policies allow access, or a resource-based policy explicitly denies access`

/** The message for a key of another account ("Allowing users in other accounts to use a KMS key"). */
export const foreignRefusal = (caller: Caller, action: string, arn: string): string =>
  concealingRefusal(caller, action, `resource: ${arn}`)

/** AWS treats an account field that is not a number as another account. */
const malformedArn = (caller: Caller, action: string, text: string): Refusal => {
  const cause = `${text} does not have the form arn:aws:kms:REGION:ACCOUNT:key/ID, with an account of 12 digits.`
  return /^arn:[^:]+:kms:[^:]+:[^:]+:key\/./.test(text)
    ? refuseBecause('AccessDeniedException', concealingRefusal(caller, action), cause)
    : invalidArn(text, cause)
}

const noForeignKey = (caller: Caller, action: string, arn: string): Refusal =>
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
  if (kind !== undefined && region !== accountRegion.region) {
    return invalidArn(region, `${keyId} is in ${region}, but the request went to ${accountRegion.region}.`)
  }
  if (kind === 'key') return E.map((key: KmsKey) => ({ key }))(named(state, caller, action, keyId))
  if (kind === 'alias' || keyId.startsWith('alias/')) {
    return takesAlias
      ? aliased(state, caller, action, kind === 'alias' ? keyId : aliasArn(accountRegion, keyId))
      : refuse('InvalidArnException', 'Key Aliases are not supported for this operation.')
  }
  if (keyId.startsWith('arn:')) return malformedArn(caller, action, keyId)
  if (!KEY_ID.test(keyId)) return invalidKeyId(keyId)
  return E.map((key: KmsKey) => ({ key }))(named(state, caller, action, keyArn(accountRegion, keyId)))
}
