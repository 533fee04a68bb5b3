import * as E from 'fp-ts/lib/Either.js'
import type { TrailRecord } from '@hsmlab/aws-cloudtrail'
import { failedComponentOf, keyStateOf, KMS, type KmsEvent, type KmsKey, type KmsState } from '@hsmlab/aws-kms'
import type { Logs } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { unreadableRecord } from '../replay/fold.ts'
import type { Moment } from '../replay/moment.ts'
import { type Reference, referenceTo } from './reference.ts'
import { append, type Track } from './track.ts'

export type Call = Pick<TrailRecord, 'eventID' | 'userIdentity'>

/** The key lost an alias: it was deleted, or it points to another key now. */
export type AliasLost = Readonly<{ type: 'AliasLost'; name: string; toArn: string | undefined }>

/** `atMicros` is in the Region's time. `call` is the API call that caused the step, if the log records it. */
export type KmsKeyStep = Readonly<{
  atMicros: number
  reference: Reference
  call: Call | undefined
  event: KmsEvent | AliasLost
}>

/** A KMS key, which may be deleted. `key` is its current or last state. */
export type KmsKeyHistory = Readonly<{
  key: KmsKey
  /** Names, such as `alias/payroll`. */
  aliases: ReadonlyArray<string>
  deletedAtMicros: number | undefined
  /** Oldest first. Uses are not included, because CloudTrail records them. */
  steps: ReadonlyArray<KmsKeyStep>
  /** Whether the key was unavailable because an outage had disconnected its key store. Missing if it never was. */
  isInOutage?: Track<boolean> | undefined
}>

export type KmsKeys = Readonly<{
  keys: ReadonlyArray<KmsKeyHistory>
  state: KmsState
  broken: ReadonlyArray<BrokenLog>
}>

/** The first CloudTrail record that is stored with a change. */
export const callOf = (records: string | undefined): Call | undefined => {
  const [line = ''] = records?.split('\n') ?? []
  if (line === '') return undefined
  const { eventID, userIdentity } = JSON.parse(line) as TrailRecord
  return { eventID, userIdentity }
}

/** Decodes a record of KMS's log, with the call that caused it. */
export const decodeKmsFact = (payload: Uint8Array) => {
  const fact = KMS.facts.decode(payload)
  return E.isLeft(fact) ? fact : E.right({ ...fact.right, call: callOf(fact.right.cause?.records) })
}

const lostAlias = ({ aliases }: KmsState, event: KmsEvent): readonly [string, AliasLost] | undefined => {
  const before = 'aliasArn' in event ? aliases.get(event.aliasArn) : undefined
  const toArn = 'keyArn' in event ? event.keyArn : undefined
  if (before === undefined || before.keyArn === toArn) return undefined
  return [before.keyArn, { type: 'AliasLost', name: before.name, toArn }]
}

/** An event about a store concerns all keys in it. */
const followOutages = (outages: Map<string, Track<boolean>>, state: KmsState, event: KmsEvent, atMicros: number) => {
  const ofStore = 'storeId' in event && !('arn' in event)
  for (const key of ofStore ? state.keys.values() : [state.keys.get('arn' in event ? event.arn : '')]) {
    if (key?.backing === undefined) continue
    const hasFailed = failedComponentOf(state.stores.get(key.backing.storeId)) !== undefined
    const isInOutage = hasFailed && keyStateOf(state, key) === 'Unavailable'
    if (isInOutage !== (outages.get(key.arn)?.at(-1)?.value ?? false))
      append(outages.getOrInsert(key.arn, []), atMicros, isInOutage)
  }
}

/** Every key that KMS has ever held, up to `end`. A damaged log is read up to the damage and listed in `broken`. */
export const kmsKeysIn = async ({ sources }: Logs, end?: Moment): Promise<KmsKeys> => {
  let state = KMS.empty()
  const steps = new Map<string, KmsKeyStep[]>()
  const deleted = new Map<string, Readonly<{ key: KmsKey; atMicros: number }>>()
  const outages = new Map<string, Track<boolean>>()
  let unreadable: number | undefined
  const source = sources.find(({ log }) => log === KMS.name)
  const ended =
    source &&
    (await readDecoded(source, decodeKmsFact, (position, fact) => {
      if (E.isLeft(fact)) unreadable = position
      if (E.isLeft(fact) || fact.right.at > (end?.regionMicros ?? Infinity)) return false
      const { at: atMicros, event, call } = fact.right
      const add = (arn: string, keyEvent: KmsKeyStep['event']): void => {
        steps.getOrInsert(arn, []).push({ atMicros, reference: referenceTo(KMS.name, position), call, event: keyEvent })
      }
      const lost = lostAlias(state, event)
      if (lost !== undefined) add(...lost)
      if ('arn' in event) add(event.arn, event)
      else if ('keyArn' in event) add(event.keyArn, event)
      const gone = event.type === 'KeyDeleted' ? state.keys.get(event.arn) : undefined
      if (gone !== undefined) deleted.set(gone.arn, { key: gone, atMicros })
      state = KMS.evolve(state, fact.right)
      followOutages(outages, state, event, atMicros)
      return true
    }))
  const aliases = new Map<string, string[]>()
  for (const { keyArn, name } of state.aliases.values()) aliases.set(keyArn, [...(aliases.get(keyArn) ?? []), name])
  const historyOf = (key: KmsKey, deletedAtMicros?: number): KmsKeyHistory => ({
    key,
    deletedAtMicros,
    aliases: aliases.get(key.arn)?.sort() ?? [],
    steps: steps.get(key.arn) ?? [],
    isInOutage: outages.get(key.arn),
  })
  const keys = [
    ...[...state.keys.values()].map((key) => historyOf(key)),
    ...[...deleted.values()].flatMap(({ key, atMicros }) => (state.keys.has(key.arn) ? [] : historyOf(key, atMicros))),
  ]
  if (ended !== undefined && E.isLeft(ended)) return { keys, state, broken: [{ log: KMS.name, ...ended.left }] }
  const broken = unreadable === undefined ? [] : [{ log: KMS.name, ...unreadableRecord(KMS.name, unreadable) }]
  return { keys, state, broken }
}
