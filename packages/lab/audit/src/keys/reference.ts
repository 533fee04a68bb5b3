import { HsmIdCodec } from '@hsmlab/domain'
import { isUsesLog } from '../logs/log-identity.ts'

/**
 * Identifies a provable record as `LOG/N`, counted from 0. `hsm-abcdefghijk/23` is that HSM's audit record 23, `cloudtrail/7` a CloudTrail
 * event, `kms/7` a change in KMS, and `key-uses/7` a use count. Additional client proxies use `key-uses-2/7` and so on.
 * `hsm-abcdefghijk-changes/2` is a change in that HSM for which CloudHSM has no audit record. `controller/7` is an event of the controller.
 */
export type Reference = string

/** The provable logs besides those of the HSMs. */
export const OTHER_PROVABLE_LOGS = ['cloudtrail', 'kms', 'key-uses', 'controller'] as const

export const changesLogOf = (hsmId: string): string => `${hsmId}-changes`

export const isProvableLog = (name: string): boolean =>
  isUsesLog(name) || HsmIdCodec.is(name.replace(/-changes$/, '')) || OTHER_PROVABLE_LOGS.some((log) => log === name)

export const referenceTo = (log: string, index: number): Reference => `${log}/${index}`

export type ReferencedRecord = Readonly<{ log: string; index: number }>

/** Returns `undefined` if the text is not a reference. */
export const parseReference = (text: string): ReferencedRecord | undefined => {
  const [, log = '', index = ''] = /^([a-z0-9-]+)\/(\d{1,15})$/.exec(text) ?? []
  return isProvableLog(log) ? { log, index: Number(index) } : undefined
}
