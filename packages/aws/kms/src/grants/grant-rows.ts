import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Caller, type Outcome, refuse, refuseBecause, type Table } from '@hsmlab/aws-front'
import { groupOf, itemsIn, type Listing, listingOf, sortedMap } from '@hsmlab/aws-kit'
import type { GrantListEntry, Operations } from '@hsmlab/aws-kit/kms-model'
import { utf8Bytes } from '@hsmlab/base'
import { type ConditionValues, parseArn, partitionOf } from '@hsmlab/policy'
import { askAboutKey } from '../access/ask-about-key.ts'
import { possibleFor } from '../access/grant-operations.ts'
import { parentsOf, retirersOf } from '../access/grants-for.ts'
import { contextValues } from '../access/key-values.ts'
import { concealingRefusal, findKey } from '../keys/find-key.ts'
import { inState } from '../keys/key-state.ts'
import { change, decided, type Kms, settled } from '../kms.ts'
import { kmsPage } from '../page.ts'
import { dryRun, invalid, invalidArn, keyCommand, limitExceeded } from '../refusals.ts'
import { type Input, onKey, type Row } from '../rows.ts'
import { type Constraints, meantConstraints } from '../state/constraints.ts'
import type { KmsEventOf } from '../state/events.ts'
import { granteeName } from '../state/indexes.ts'
import { factsOf } from '../state/specs.ts'
import { grantsOf, type KmsGrant, type KmsKey, type KmsState } from '../state/state.ts'
import { readToken, tokenOf } from './grant-token.ts'

const NOT_A_RETIRER =
  "A grant is retired by its retiring principal, by its grantee if it has RetireGrant, or by the key's account with kms:RetireGrant. The caller is none of these, or a policy denies it."

const PRINCIPAL_ARN = /^arn:[^:]+:(iam|sts)::\d{12}:(root$|(user|role|assumed-role|federated-user)\/.)/
const GRANTS_MAX = 50_000
const CONTEXT_PAIRS_MAX = 8
const CONTEXT_VALUE_MAX = 384
const PAGE = { usual: 50, most: 100 }

const constraintsOf = ({ Constraints: given = {} }: Input<'CreateGrant'>): Constraints => {
  const { EncryptionContextEquals: contextEquals, EncryptionContextSubset: contextSubset } = given
  return meantConstraints({ contextEquals, contextSubset })
}

const checkConstraints = ({ contextEquals, contextSubset }: Constraints, key: KmsKey): Outcome<void> => {
  const contexts = [contextEquals, contextSubset].filter((context) => context !== undefined)
  if (contexts.length > 0 && factsOf(key.spec).kind !== 'symmetric') {
    return invalid('Encryption context constraints are for symmetric encryption keys.')
  }
  const isTooLarge = contexts.some((context) => {
    const values = Object.values(context)
    return values.length > CONTEXT_PAIRS_MAX || values.some((value) => value.length > CONTEXT_VALUE_MAX)
  })
  if (isTooLarge) {
    return invalid(
      `A constraint has at most ${CONTEXT_PAIRS_MAX} pairs, with values of at most ${CONTEXT_VALUE_MAX} characters.`,
    )
  }
  return E.right(undefined)
}

type GrantRequest = Omit<KmsEventOf<'GrantCreated'>, 'type' | 'grantId'>

/** Policy conditions treat the constraints of a grant as the encryption context. */
const constraintValues = ({ contextEquals, contextSubset }: Constraints): ConditionValues => ({
  ...contextValues({ ...contextSubset, ...contextEquals }),
  'kms:GrantConstraintType': [
    ...(contextEquals === undefined ? [] : ['EncryptionContextEquals']),
    ...(contextSubset === undefined ? [] : ['EncryptionContextSubset']),
  ],
})

const byService = ({ via }: Call): ConditionValues => ({ 'kms:GrantIsForAWSResource': via !== undefined })

const sortedPairs = (context: Constraints['contextEquals']): ReadonlyArray<string> | undefined =>
  context &&
  Object.entries(context)
    .map((pair) => JSON.stringify(pair))
    .sort()

/** Identifies a named grant. The order of operations and of context pairs does not matter. */
const parametersOf = ({
  keyArn,
  name,
  grantee,
  retiring,
  operations,
  contextEquals,
  contextSubset,
}: GrantRequest): string =>
  JSON.stringify([
    keyArn,
    name,
    grantee,
    retiring,
    [...operations].sort(),
    sortedPairs(contextEquals),
    sortedPairs(contextSubset),
  ])

const GRANT_ID_BYTES = 32

/** A named grant gets the same id again after it was revoked. */
const newGrantId = ({ env }: Kms, wanted: GrantRequest): string =>
  (wanted.name === undefined
    ? env.random.bytes(GRANT_ID_BYTES)
    : env.engine.sha256(utf8Bytes(parametersOf(wanted)))
  ).toHex()

const createGrant = (kms: Kms): Row<'CreateGrant'> =>
  onKey(kms, 'CreateGrant', {
    isShared: true,
    circumstances: (input, _found, call) => ({
      grants: (known) =>
        parentsOf(known, {
          operations: input.Operations,
          ...constraintsOf(input),
        }),
      conditions: {
        'kms:GrantOperations': input.Operations,
        'kms:GranteePrincipal': input.GranteePrincipal,
        'kms:RetiringPrincipal': input.RetiringPrincipal,
        ...constraintValues(constraintsOf(input)),
        ...byService(call),
      },
    }),
    run: ({ key }, input, { caller }) =>
      change(kms, (state) => {
        const { GranteePrincipal: grantee } = input
        if (grantee === undefined) return invalid('Specify a GranteePrincipal.')
        const usable = inState(state, key, ['Enabled', 'Unavailable'])
        if (E.isLeft(usable)) return usable
        const impossible = input.Operations.find((name) => !possibleFor(key).includes(name))
        if (impossible !== undefined) {
          return invalid(`Grant operation ${impossible} is not valid for a key of the spec ${key.spec}.`)
        }
        const constraints = constraintsOf(input)
        const checked = checkConstraints(constraints, key)
        if (E.isLeft(checked)) return checked
        const wanted: GrantRequest = {
          keyArn: key.arn,
          grantee,
          operations: input.Operations,
          issuer: `arn:${partitionOf(key.region)}:iam::${caller.identity.account}:root`,
          ...(input.RetiringPrincipal && { retiring: input.RetiringPrincipal }),
          ...(input.Name && { name: input.Name }),
          ...constraints,
        }
        const grants = grantsOf(state, key.arn)
        const sameName = itemsIn(state.indexes.grantsByName, `${key.arn} ${wanted.name ?? ''}`, grants)
        const existing = sameName.find((grant) => parametersOf(grant) === parametersOf(wanted))
        if (input.DryRun === true) return dryRun
        if (existing !== undefined) {
          return decided([], { GrantId: existing.grantId, GrantToken: tokenOf(existing) })
        }
        if (grants.size >= GRANTS_MAX) return limitExceeded(`A KMS key has at most ${GRANTS_MAX} grants.`)
        const grantId = newGrantId(kms, wanted)
        return decided([{ type: 'GrantCreated', grantId, ...wanted }], {
          GrantId: grantId,
          GrantToken: tokenOf({ keyArn: key.arn, grantId }),
        })
      }),
  })

const noSuchGrant = (grantId: string) => refuse('NotFoundException', `Grant ID ${grantId} not found`)

const revokeGrant = (kms: Kms): Row<'RevokeGrant'> =>
  onKey(kms, 'RevokeGrant', {
    isShared: true,
    circumstances: (_input, _found, call) => ({ conditions: byService(call) }),
    run: ({ key: { arn } }, { GrantId: grantId, DryRun: isDry }) =>
      change(kms, (state) => {
        // AWS answers a dry run before it looks for the grant.
        if (isDry === true) return dryRun
        if (!grantsOf(state, arn).has(grantId)) return noSuchGrant(grantId)
        return decided([{ type: 'GrantRevoked', keyArn: arn, grantId }], {})
      }),
  })

const grantIn = (input: Input<'RetireGrant'>): Outcome<Readonly<{ keyArn: string; grantId: string }>> => {
  const { GrantToken: token, KeyId: keyArn, GrantId: grantId } = input
  if (token !== undefined) return readToken(token)
  if (keyArn === undefined || grantId === undefined) return invalid('Specify a GrantToken, or both KeyId and GrantId.')
  return keyArn.startsWith('arn:')
    ? E.right({ keyArn, grantId })
    : invalidArn(keyArn, 'RetireGrant needs the ARN of the key in KeyId.')
}

/** The grant determines who may retire it. The key policy is ignored ("Retiring and revoking grants"). */
const retireGrant = (kms: Kms): Row<'RetireGrant'> => ({
  asks: () => [],
  run: (input, call) =>
    change(kms, (state) => {
      const named = grantIn(input)
      if (E.isLeft(named)) return named
      const { keyArn, grantId } = named.right
      const found = findKey(state, call.caller, keyArn, { action: 'kms:RetireGrant', takesAlias: false })
      if (E.isLeft(found)) return found
      const { key } = found.right
      const grant = grantsOf(state, key.arn).get(grantId)
      if (grant === undefined) {
        return input.GrantToken === undefined
          ? refuseBecause(
              'AccessDeniedException',
              concealingRefusal(call.caller, 'kms:RetireGrant'),
              `${key.arn} has no grant ${grantId}.`,
            )
          : noSuchGrant(grantId)
      }
      const ask = askAboutKey(kms, found.right, call, 'kms:RetireGrant', { conditions: constraintValues(grant) })
      const policies = { resource: { account: key.account, mustAllow: true }, grants: retirersOf(key, grant) }
      const refusal = call.caller.refusalOf({ ...ask, policies })
      if (refusal !== undefined)
        return refuseBecause(
          'AccessDeniedException',
          refusal.message,
          NOT_A_RETIRER,
          `Instead, an administrator of the key can run: ${keyCommand('revoke-grant', key.arn, '--grant-id', grantId)}`,
        )
      return input.DryRun === true ? dryRun : decided([{ type: 'GrantRetired', keyArn: key.arn, grantId }], {})
    }),
})

const entryOf = (grant: KmsGrant): GrantListEntry => ({
  KeyId: grant.keyArn,
  GrantId: grant.grantId,
  Name: grant.name ?? '',
  CreationDate: grant.createdAt,
  GranteePrincipal: grant.grantee,
  RetiringPrincipal: grant.retiring,
  IssuingAccount: grant.issuer,
  Operations: grant.operations,
  Constraints:
    grant.contextEquals === undefined && grant.contextSubset === undefined
      ? undefined
      : { EncryptionContextEquals: grant.contextEquals, EncryptionContextSubset: grant.contextSubset },
})

const listed = (kms: Kms, grants: Listing<KmsGrant>, input: Input<'ListRetirableGrants'> | Input<'ListGrants'>) => {
  const page = kmsPage('grants', grants, input, PAGE)
  if (E.isLeft(page)) return page
  const { items, ...more } = page.right
  return settled(kms, E.right({ Grants: items.map(entryOf), ...more }))
}

/** Lists only grants in the caller's Region. Grants on keys of other accounts are listed only for a principal of the caller's account. */
const retirableGrants = (state: KmsState, { accountRegion }: Caller, principal: string): Listing<KmsGrant> => {
  const { account, region } = accountRegion
  const isOwn = (parseArn(principal)?.account ?? principal) === account
  return listingOf(groupOf(state.indexes.grantsByRetirer, principal), (keyArn, grantId) => {
    const key = state.keys.get(keyArn)
    const isVisible = key?.region === region && (isOwn || key.account === account)
    return isVisible ? grantsOf(state, keyArn).get(grantId) : undefined
  })
}

const grantsOnKey = (state: KmsState, keyArn: string, input: Input<'ListGrants'>): Listing<KmsGrant> => {
  const { GrantId: grantId, GranteePrincipal: grantee } = input
  const grants = grantsOf(state, keyArn)
  const wantedAt = (id: string): KmsGrant | undefined => {
    const grant = grants.get(id)
    return grantee === undefined || grant?.grantee === grantee ? grant : undefined
  }
  if (grantId !== undefined) return listingOf(sortedMap([[grantId, grantId]]), wantedAt)
  if (grantee === undefined) return listingOf(grants, (grant) => grant)
  return listingOf(groupOf(state.indexes.grantsByGrantee, `${keyArn} ${granteeName(grantee)}`), wantedAt)
}

export const grantRows = (kms: Kms): Table<Operations> => ({
  CreateGrant: createGrant(kms),
  RevokeGrant: revokeGrant(kms),
  RetireGrant: retireGrant(kms),
  ListGrants: onKey(kms, 'ListGrants', {
    isShared: true,
    circumstances: (_input, _found, call) => ({ conditions: byService(call) }),
    run: ({ key }, input) => listed(kms, grantsOnKey(kms.log.state(), key.arn, input), input),
  }),
  ListRetirableGrants: {
    asks: ({ RetiringPrincipal: resource = '*' }) => [{ action: 'kms:ListRetirableGrants', resource }],
    run: (input, { caller }) => {
      const { RetiringPrincipal: principal } = input
      if (principal === undefined) return invalid('Specify a RetiringPrincipal.')
      return principal.startsWith('arn:') && !PRINCIPAL_ARN.test(principal)
        ? refuse('InvalidArnException', `ARN is not valid: ${principal}`)
        : listed(kms, retirableGrants(kms.log.state(), caller, principal), input)
    },
  },
})
