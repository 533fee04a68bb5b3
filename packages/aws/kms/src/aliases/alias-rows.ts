import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type AwsError, type Call, type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import { groupOf, type Listing, listingOf, mergedListing, scopeOf, smallListing } from '@hsmlab/aws-kit'
import type { AliasListEntry, Operations } from '@hsmlab/aws-kit/kms-model'
import { isOf } from '@hsmlab/domain/cluster'
import { askAboutKey, refuseForeign } from '../access/ask-about-key.ts'
import { aliasArn, findKey } from '../keys/find-key.ts'
import { inState, LIVING } from '../keys/key-state.ts'
import { change, decided, type Kms, settled } from '../kms.ts'
import { kmsPage } from '../page.ts'
import { invalid, limitExceeded, noSuchAlias } from '../refusals.ts'
import type { Row } from '../rows.ts'
import { factsOf } from '../state/specs.ts'
import type { Alias, KmsKey, KmsState } from '../state/state.ts'
import { aliasPointed } from './alias-pointed.ts'
import { AWS_ALIASES } from './aws-aliases.ts'

/** Aliases per key ("AWS KMS quotas"). */
const ALIASES_MAX = 50
const NAME = /^alias\/[a-zA-Z0-9/_-]+$/
const PAGE = { usual: 50, most: 100 }

/** Refuses names that are not valid for a customer's alias. */
const nameFault = (name: string): Outcome<void> => {
  if (!name.startsWith('alias/')) {
    return invalid(
      'Alias must start with the prefix "alias/". Please see https://docs.aws.amazon.com/kms/latest/developerguide/kms-alias.html',
    )
  }
  if (name.startsWith('alias/aws/'))
    return refuse('NotAuthorizedException', 'The alias name for a customer managed CMK cannot begin with alias/aws/.')
  return NAME.test(name)
    ? E.right(undefined)
    : invalid(
        `1 validation error detected: Value '${name}' at 'aliasName' failed to satisfy constraint: Member must satisfy regular expression pattern: ${NAME.source}`,
      )
}

type AliasRequest = Readonly<{ AliasName: string; TargetKeyId?: string }>
type AliasAction = 'CreateAlias' | 'UpdateAlias' | 'DeleteAlias'

/** Changing an alias needs the permission on the alias, and on its old and new target keys. */
const asksAboutAlias =
  (kms: Kms, operation: AliasAction) =>
  ({ AliasName: name, TargetKeyId: target }: AliasRequest, { caller, via }: Call): ReadonlyArray<Ask> | AwsError => {
    const action = `kms:${operation}`
    const state = kms.log.state()
    const arn = aliasArn(caller.accountRegion, name)
    const before = state.aliases.get(arn)?.keyArn
    const keys = [...(operation === 'CreateAlias' || before === undefined ? [] : [before]), ...(target ? [target] : [])]
    const asks: Ask[] = [{ action, resource: arn }]
    for (const keyId of keys) {
      const found = findKey(state, caller, keyId, { action, takesAlias: false })
      if (E.isLeft(found)) return found.left
      const foreign = refuseForeign({ caller }, action, found.right.key)
      if (foreign !== undefined) return foreign
      asks.push(askAboutKey(kms, found.right, { caller, via }, action))
    }
    return asks
  }

const targetIn = (state: KmsState, call: Call, operation: string, keyId: string): Outcome<KmsKey> => {
  const found = findKey(state, call.caller, keyId, { action: `kms:${operation}`, takesAlias: false })
  if (E.isLeft(found)) return found
  const living = inState(state, found.right.key, LIVING)
  if (E.isLeft(living)) return living
  return groupOf(state.indexes.aliasesByKey, found.right.key.arn).size >= ALIASES_MAX
    ? limitExceeded(`A KMS key has at most ${ALIASES_MAX} aliases.`)
    : living
}

const isAlike = (one: KmsKey, other: KmsKey): boolean => {
  const kindOf = ({ spec }: KmsKey): string => {
    const { kind } = factsOf(spec)
    return kind === 'symmetric' || kind === 'hmac' ? kind : 'asymmetric'
  }
  return kindOf(one) === kindOf(other) && one.usage === other.usage
}

const createAlias = (kms: Kms): Row<'CreateAlias'> => ({
  asks: asksAboutAlias(kms, 'CreateAlias'),
  about: ({ AliasName: alias }) => ({ alias }),
  run: ({ AliasName: name, TargetKeyId: keyId }, call) =>
    change(kms, (state) => {
      const { accountRegion } = call.caller
      const fault = nameFault(name)
      if (E.isLeft(fault)) return fault
      const target = targetIn(state, call, 'CreateAlias', keyId)
      if (E.isLeft(target)) return target
      const arn = aliasArn(accountRegion, name)
      if (state.aliases.has(arn)) {
        return refuse('AlreadyExistsException', `An alias with the name ${arn} already exists`)
      }
      return decided([aliasPointed(accountRegion, name, target.right.arn)], {})
    }),
})

const updateAlias = (kms: Kms): Row<'UpdateAlias'> => ({
  asks: asksAboutAlias(kms, 'UpdateAlias'),
  about: ({ AliasName: alias }) => ({ alias }),
  run: ({ AliasName: name, TargetKeyId: keyId }, call) =>
    change(kms, (state) => {
      const { accountRegion } = call.caller
      const fault = nameFault(name)
      if (E.isLeft(fault)) return fault
      const arn = aliasArn(accountRegion, name)
      const alias = state.aliases.get(arn)
      if (alias === undefined) return noSuchAlias(arn)
      const target = targetIn(state, call, 'UpdateAlias', keyId)
      if (E.isLeft(target)) return target
      const before = state.keys.get(alias.keyArn)
      return before !== undefined && !isAlike(before, target.right)
        ? invalid(`${name} points to a key of another type or another KeyUsage than ${target.right.arn}.`)
        : decided([aliasPointed(accountRegion, name, target.right.arn)], {})
    }),
})

const deleteAlias = (kms: Kms): Row<'DeleteAlias'> => ({
  asks: asksAboutAlias(kms, 'DeleteAlias'),
  about: ({ AliasName: alias }) => ({ alias }),
  run: ({ AliasName: name }, { caller: { accountRegion } }) =>
    change(kms, (state) => {
      const fault = nameFault(name)
      if (E.isLeft(fault)) return fault
      const arn = aliasArn(accountRegion, name)
      return state.aliases.has(arn) ? decided([{ type: 'AliasDeleted', aliasArn: arn }], {}) : noSuchAlias(arn)
    }),
})

const entryOf = ({ name, aliasArn: arn, keyArn, createdAt, updatedAt }: Alias): AliasListEntry => ({
  AliasName: name,
  AliasArn: arn,
  TargetKeyId: keyArn.slice(keyArn.indexOf('key/') + 4),
  CreationDate: createdAt,
  LastUpdatedDate: updatedAt,
})

/** Lists the aliases of a key, or of the caller's account. The alias of an AWS managed key has no target until its first use. */
const aliasListing = (
  state: KmsState,
  { caller }: Call,
  keyId: string | undefined,
): Outcome<Listing<AliasListEntry>> => {
  const { aliases, indexes } = state
  const { accountRegion } = caller
  const entryAt = (arn: string): AliasListEntry | undefined => {
    const alias = aliases.get(arn)
    return alias && isOf(accountRegion)(alias) ? entryOf(alias) : undefined
  }
  if (keyId !== undefined) {
    const found = findKey(state, caller, keyId, { action: 'kms:ListAliases', takesAlias: false })
    return E.isLeft(found) ? found : E.right(listingOf(groupOf(indexes.aliasesByKey, found.right.key.arn), entryAt))
  }
  const managed = AWS_ALIASES.map((name) => ({ AliasName: name, AliasArn: aliasArn(accountRegion, name) }))
  const unused = smallListing(
    managed.filter(({ AliasArn }) => !aliases.has(AliasArn)),
    ({ AliasName }) => AliasName,
  )
  return E.right(
    mergedListing<AliasListEntry>(listingOf(groupOf(indexes.aliasesByScope, scopeOf(accountRegion)), entryAt), unused),
  )
}

const listAliases = (kms: Kms): Row<'ListAliases'> => ({
  run: (input, call) => {
    const listing = aliasListing(kms.log.state(), call, input.KeyId)
    if (E.isLeft(listing)) return listing
    const page = kmsPage('aliases', listing.right, input, PAGE)
    if (E.isLeft(page)) return page
    const { items, ...more } = page.right
    return settled(kms, E.right({ Aliases: items, ...more }))
  },
})

export const aliasRows = (kms: Kms): Table<Operations> => ({
  CreateAlias: createAlias(kms),
  UpdateAlias: updateAlias(kms),
  DeleteAlias: deleteAlias(kms),
  ListAliases: listAliases(kms),
})
