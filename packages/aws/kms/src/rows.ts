import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type AwsError, type Call, type Operation, type Outcome, refuse } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { askAboutKey, type Circumstances, refuseForeign } from './access/ask-about-key.ts'
import { checkTokens } from './grants/grant-token.ts'
import { aliasArn, findKey, type FoundKey } from './keys/find-key.ts'
import { forUse, isTooNew, refuseNewReplica } from './keys/key-state.ts'
import type { Kms } from './kms.ts'
import { dryRun } from './refusals.ts'
import type { KeyUsage } from './state/specs.ts'
import type { KmsKey } from './state/state.ts'

export type Name = keyof Operations
export type Input<Of extends Name> = Operations[Of]['input']
export type Output<Of extends Name> = Operations[Of]['output']
export type Row<Of extends Name> = Operation<Input<Of>, Output<Of>>
type MaybePromise<A> = A | Promise<A>

/** An operation on one key. */
type KeyRow<Of extends Name> = Readonly<{
  /** Reads the key identifier from the request. Default: the member `KeyId`. */
  keyIdOf?: (input: Input<Of>) => string
  /** The key identifier may be an alias. */
  takesAlias?: boolean
  /** The operation supports cross-account use, if the key policy or a grant allows it. */
  isShared?: boolean
  circumstances?: (input: Input<Of>, found: FoundKey, call: Call) => Circumstances
  /** Permissions that the call needs in addition to the permission on the key. */
  alsoAsks?: (input: Input<Of>, key: KmsKey, call: Call) => ReadonlyArray<Ask>
  hides?: Row<Of>['hides']
  run: (found: FoundKey, input: Input<Of>, call: Call) => MaybePromise<Outcome<Output<Of>>>
}>

/** Like cryptographic operations, these are refused while a new replica is `Creating` ("Key states of AWS KMS keys"). */
const AFTER_CREATION: ReadonlyArray<Name> = [
  'CreateGrant',
  'DeleteImportedKeyMaterial',
  'DisableKey',
  'DisableKeyRotation',
  'EnableKey',
  'EnableKeyRotation',
  'GetParametersForImport',
  'GetPublicKey',
  'ImportKeyMaterial',
  'ReplicateKey',
  'RotateKeyOnDemand',
  'UpdatePrimaryRegion',
]

const keyIdIn = (input: unknown): string => (input as Readonly<{ KeyId?: string }>).KeyId ?? ''
const tokensIn = (input: unknown) => (input as Readonly<{ GrantTokens?: ReadonlyArray<string> }>).GrantTokens

/**
 * The keys of AWS managed aliases and of `alias/hsmlab` are created on first use. This happens before authorization, because the decision
 * depends on the key policy.
 */
export const findOrMake = async (
  kms: Kms,
  call: Call,
  keyId: string,
  options: Parameters<typeof findKey>[3],
): Promise<Outcome<FoundKey>> => {
  const { caller } = call
  const at = options.takesAlias ? keyId.indexOf('alias/') : -1
  const name = keyId.slice(at)
  const arn = at < 0 ? undefined : aliasArn(caller.accountRegion, name)
  if (arn !== undefined && (at === 0 || keyId === arn) && !kms.log.state().aliases.has(arn)) {
    const created = await kms.makeAtFirstUse(caller.accountRegion, name)
    if (E.isLeft(created)) return created
  }
  return findKey(kms.log.state(), caller, keyId, options)
}

export const onKey = <Of extends Name>(kms: Kms, operation: Of, row: KeyRow<Of>): Row<Of> => {
  const { keyIdOf = keyIdIn, takesAlias = false, isShared = false, circumstances, alsoAsks, hides, run } = row
  const action = `kms:${operation}`
  const options = { action, takesAlias }
  const waits = AFTER_CREATION.includes(operation)
  return {
    ...(hides && { hides }),
    asks: async (input, call): Promise<ReadonlyArray<Ask> | AwsError> => {
      const tokens = checkTokens(kms, tokensIn(input))
      if (E.isLeft(tokens)) return tokens.left
      const found = await findOrMake(kms, call, keyIdOf(input), options)
      if (E.isLeft(found)) return found.left
      const { key } = found.right
      const foreign = isShared ? undefined : refuseForeign(call, action, key)
      if (foreign !== undefined) return foreign
      const ask = askAboutKey(
        kms,
        found.right,
        call,
        action,
        circumstances?.(input, found.right, call),
        tokensIn(input),
      )
      return alsoAsks === undefined ? [ask] : [ask, ...alsoAsks(input, key, call)]
    },
    about: (input) => ({ keyId: keyIdOf(input) }),
    run: (input, call) => {
      // Use the key that was authorized, even if the alias now points to another key.
      const key = kms.log.state().keys.get(call.allowed?.[0]?.resource ?? '')
      const found = key ? E.right({ key }) : findKey(kms.log.state(), call.caller, keyIdOf(input), options)
      if (E.isLeft(found)) return found
      return waits && isTooNew(kms, found.right.key) ? refuseNewReplica(found.right.key) : run(found.right, input, call)
    },
  }
}

/** A cryptographic operation on one key. */
type UseRow<Of extends Name> = Omit<KeyRow<Of>, 'run' | 'takesAlias' | 'isShared'> &
  Readonly<{
    usage: KeyUsage
    /** Checks the request after the key is found, and before its usage and its state are checked. */
    validate?: (input: Input<Of>) => Outcome<unknown>
    run: (key: KmsKey, input: Input<Of>, call: Call) => MaybePromise<Outcome<Output<Of>>>
  }>

type MayRunDry = Readonly<{ DryRun?: boolean | undefined }>

/** Completes a successful call: records the use of the key, or returns DryRunOperationException for a dry run. */
export const finish = async <Result>(
  kms: Kms,
  key: KmsKey,
  operation: string,
  { DryRun: isDry = false }: MayRunDry,
  { requestId }: Call,
  outcome: Outcome<Result>,
): Promise<Outcome<Result>> => {
  if (E.isLeft(outcome)) return outcome
  if (isDry) return dryRun
  kms.uses.note(key.arn, { operation, usedAt: kms.now(), requestId })
  return outcome
}

export const withKey = <Of extends Name>(
  kms: Kms,
  operation: Of,
  { usage, validate, run, ...row }: UseRow<Of>,
): Row<Of> =>
  onKey(kms, operation, {
    ...row,
    takesAlias: true,
    isShared: true,
    run: async ({ key }, input, call) => {
      const valid = validate?.(input)
      if (valid !== undefined && E.isLeft(valid)) return valid
      const usable = forUse(kms, key, usage, operation)
      if (E.isLeft(usable)) return usable
      return finish(kms, key, operation, input as MayRunDry, call, await run(key, input, call))
    },
  })

/** The error for an algorithm that the key spec does not support. */
export const wrongAlgorithm = (algorithm: string, { spec }: KmsKey) =>
  refuse('InvalidKeyUsageException', `Algorithm ${algorithm} is incompatible with key spec ${spec}.`)
