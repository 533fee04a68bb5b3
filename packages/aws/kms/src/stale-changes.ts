import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type HiddenChange, readingView, type Service, type StaleChanges } from '@hsmlab/aws-front'
import { tokenOf } from './grants/grant-token.ts'
import { aliasArn, findKey } from './keys/find-key.ts'
import type { Kms } from './kms.ts'
import type { Input, Output } from './rows.ts'
import { grantsOf, type KmsState } from './state/state.ts'

/** Returns a copy of a state without one change, or `undefined` if a later change has replaced it. */
type Undo = (state: KmsState) => KmsState | undefined

const READS = /^kms:(?:DescribeKey|GetKeyPolicy|List(?:Keys|Aliases|Grants|RetirableGrants))$/
const USES = /^kms:(?:Encrypt|Decrypt|ReEncrypt|Sign|Verify|Generate|Derive|GetPublicKey)/

const replaced = <Value>(map: Map<string, Value>, name: string, value: Value | undefined): Map<string, Value> => {
  const copy = new Map(map)
  if (value === undefined) copy.delete(name)
  else copy.set(name, value)
  return copy
}

/** The keys that a cryptographic operation uses, and whether they are enabled. */
const keysUsed = ({ keys }: KmsState, asks: ReadonlyArray<Ask>): string =>
  asks.map(({ resource }) => `${resource} ${keys.get(resource)?.isEnabled}`).join(' ')

/** The changes of KMS that can be stale ("AWS KMS eventual consistency"). `serviceOf` builds the service on another state. */
export const staleChanges = (kms: Kms, serviceOf: (kms: Kms) => Service): StaleChanges => {
  const { log } = kms
  const hidden =
    (undo: Undo): HiddenChange =>
    (action, input, current) => {
      const state = action.startsWith('kms:') ? undo(log.state()) : undefined
      const row = state && serviceOf({ ...kms, log: { ...log, state: () => state } }).rows[action.slice('kms:'.length)]
      if (state === undefined || row === undefined) return undefined
      const old = { row, call: current.call }
      if (READS.test(action)) return readingView(input, old, current)
      if (USES.test(action)) return { ...old, differs: (was, is) => keysUsed(state, was) !== keysUsed(log.state(), is) }
      return { ...old, row: { ...row, run: current.row.run } }
    }

  const ofKey =
    (member: 'isEnabled' | 'policy'): StaleChanges[string] =>
    (input, { caller }) => {
      const found = findKey(log.state(), caller, (input as Input<'EnableKey'>).KeyId, { action: '', takesAlias: false })
      return () => {
        if (E.isLeft(found)) return undefined
        const { arn, [member]: before } = found.right.key
        const after = log.state().keys.get(arn)?.[member]
        return hidden((state) => {
          const key = state.keys.get(arn)
          if (key === undefined || key[member] !== after) return undefined
          return { ...state, keys: replaced(state.keys, arn, { ...key, [member]: before }) }
        })
      }
    }

  const ofAlias: StaleChanges[string] = (input, { caller }) => {
    const arn = aliasArn(caller.accountRegion, (input as Input<'CreateAlias'>).AliasName)
    const before = log.state().aliases.get(arn)
    return () => {
      const after = log.state().aliases.get(arn)
      return hidden((state) =>
        state.aliases.get(arn) === after ? { ...state, aliases: replaced(state.aliases, arn, before) } : undefined,
      )
    }
  }

  const ofNewKey: StaleChanges[string] = () => (output) => {
    const arn = (output as Output<'CreateKey'>).KeyMetadata?.Arn ?? ''
    return hidden((state) => ({ ...state, keys: replaced(state.keys, arn, undefined) }))
  }

  const ofGrant: StaleChanges[string] = (_, { allowed }) => {
    const keyArn = allowed?.[0]?.resource ?? ''
    const before = grantsOf(log.state(), keyArn).clone()
    return (output) => {
      const grantId = (output as Output<'CreateGrant'>).GrantId ?? ''
      // A repeated CreateGrant returns the existing grant.
      if (before.has(grantId)) return undefined
      const withoutGrant = hidden((state) => ({
        ...state,
        grants: replaced(state.grants, keyArn, grantsOf(state, keyArn).without(grantId)),
      }))
      const token = tokenOf({ keyArn, grantId })
      return (action, input, current) =>
        (input as Input<'Encrypt'>).GrantTokens?.includes(token) === true
          ? undefined
          : withoutGrant(action, input, current)
    }
  }

  return {
    CreateKey: ofNewKey,
    EnableKey: ofKey('isEnabled'),
    DisableKey: ofKey('isEnabled'),
    PutKeyPolicy: ofKey('policy'),
    CreateAlias: ofAlias,
    UpdateAlias: ofAlias,
    CreateGrant: ofGrant,
  }
}
