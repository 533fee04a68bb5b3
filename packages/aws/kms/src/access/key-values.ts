import type { Call } from '@hsmlab/aws-front'
import { byDefault, type ConditionValues } from '@hsmlab/policy'
import type { EncryptionContext } from '../crypto/encryption-context.ts'

/** Adds the Region to a service name: `s3.amazonaws.com` becomes `s3.us-east-1.amazonaws.com`. */
export const viaService = (service: string, region: string): string => service.replace('.', `.${region}.`)

export const callerValues = ({ caller, via }: Pick<Call, 'caller' | 'via'>): ConditionValues => ({
  'kms:CallerAccount': caller.identity.account,
  'kms:ViaService': via === undefined ? undefined : viaService(via, caller.accountRegion.region),
})

export type KeyProperties = Readonly<{
  origin: string
  spec: string
  usage: string
  region: string
  primaryRegion?: string | undefined
}>

/** The condition values of an existing key, or of a key that is being created. */
export const keyValues = ({ origin, spec, usage, region, primaryRegion }: KeyProperties): ConditionValues => ({
  'kms:KeyOrigin': origin,
  'kms:KeySpec': spec,
  'kms:CustomerMasterKeySpec': spec,
  'kms:KeyUsage': usage,
  'kms:CustomerMasterKeyUsage': usage,
  'kms:MultiRegion': primaryRegion !== undefined,
  ...(primaryRegion !== undefined && { 'kms:MultiRegionKeyType': primaryRegion === region ? 'PRIMARY' : 'REPLICA' }),
})

export const contextValues = (context: EncryptionContext = {}): ConditionValues => ({
  'kms:EncryptionContextKeys': Object.keys(context),
  ...Object.fromEntries(Object.entries(context).map(([name, value]) => [`kms:EncryptionContext:${name}`, value])),
})

export const bypassValues = (bypasses: boolean | undefined): ConditionValues => ({
  'kms:BypassPolicyLockoutSafetyCheck': bypasses ?? byDefault('false'),
})
