import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import type { Dependant } from '@hsmlab/aws-kit'
import { isCryptographic, keyStateOf, KMS, type KmsEvent } from '@hsmlab/aws-kms'
import { dependantsOf } from '../keys/dependants.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import { referenceTo } from '../keys/reference.ts'
import { scanTrail, type TrailEventAt, trailEventAt } from '../keys/scan-trail.ts'
import type { Logs } from '../logs/log-source.ts'
import type { Moment } from '../replay/moment.ts'
import { callerOf, keyArnsOf } from '../actions/call-action.ts'
import type { Facts, KmsKeyFacts, RecordRef, StoreFacts, UseRef } from './facts.ts'
import { EVIDENCE_MAX } from './finding.ts'

const OF_KMS = '"eventSource":"kms.amazonaws.com"'

/** The CloudTrail data about one key. `callers` maps each modifying operation to its last caller. */
type Calls = {
  readonly scheduledMicros: number
  readonly callers: Map<string, string>
  readonly attempts: UseRef[]
  attemptCount: number
  lastUse?: () => TrailEventAt
}

const callerText = (record: TrailRecord): string => {
  const { by, through } = callerOf(record)
  return through === 'KMS' || through === by ? by : `${by} through ${through}`
}

const lastStep = ({ steps }: KmsKeyHistory, type: KmsEvent['type']) =>
  steps.findLast(({ event }) => event.type === type)

const useRefOf = ({ record, reference, atMicros }: TrailEventAt): UseRef => ({
  atMicros,
  reference,
  by: callerText(record),
  operation: record.eventName,
})

/**
 * Extracts the key from a successful use with one key and one account. Nearly all events are of this kind, and parsing them fully is much
 * slower.
 */
const keyOfPlainUse = (text: string): string | undefined => {
  const name = /"eventName":"(\w+)"/.exec(text)?.[1] ?? ''
  if (!isCryptographic(name) || name === 'ReEncrypt' || text.includes('"errorCode":')) return undefined
  const resources = text.slice(text.lastIndexOf('"resources":['))
  return resources.includes('"sharedEventID":') ? undefined : /"ARN":"([^"]+)"/.exec(resources)?.[1]
}

const noteCall = (calls: Calls, arn: string, event: TrailEventAt): void => {
  const { eventName: operation, errorCode, errorMessage = '' } = event.record
  if (!isCryptographic(operation)) {
    if (errorCode === undefined) calls.callers.set(operation, callerText(event.record))
  } else if (errorCode === undefined) calls.lastUse = () => event
  else if (event.atMicros >= calls.scheduledMicros && errorMessage.includes(`${arn} is pending`)) {
    calls.attemptCount += 1
    if (calls.attempts.length < EVIDENCE_MAX) calls.attempts.push(useRefOf(event))
  }
}

const keyFacts = (history: KmsKeyHistory, { kms }: KeyIndex, calls: Calls): Omit<KmsKeyFacts, 'dependants'> => {
  const { key, aliases } = history
  const recordRefOf = (type: KmsEvent['type'], operation = ''): RecordRef | undefined => {
    const step = lastStep(history, type)
    return step && { atMicros: step.atMicros, reference: step.reference, by: calls.callers.get(operation) }
  }
  const newest = (...refs: ReadonlyArray<RecordRef | undefined>): RecordRef | undefined =>
    refs.filter((ref) => ref !== undefined).sort((a, b) => b.atMicros - a.atMicros)[0]
  // KMS also stores the last use, in case CloudTrail has lost it.
  const noted = key.lastUse && { atMicros: key.lastUse.usedAt, operation: key.lastUse.operation }
  return {
    key,
    aliases,
    state: keyStateOf(kms, key),
    made: recordRefOf('KeyCreated', 'CreateKey') ?? { atMicros: key.createdAt },
    lastUse: calls.lastUse === undefined ? noted : useRefOf(calls.lastUse()),
    policyRecord: recordRefOf('KeyPolicyPut', 'PutKeyPolicy'),
    rotationRecord: recordRefOf('KeyRotationDisabled', 'DisableKeyRotation'),
    deletionRecord: recordRefOf('KeyDeletionScheduled', 'ScheduleKeyDeletion'),
    // A cancelled deletion leaves the key disabled.
    disablingRecord: newest(
      recordRefOf('KeyDisabled', 'DisableKey'),
      recordRefOf('KeyDeletionCancelled', 'CancelKeyDeletion'),
    ),
    lossRecord: newest(
      recordRefOf('KeyMaterialDeleted', 'DeleteImportedKeyMaterial'),
      recordRefOf('KeyMaterialExpired'),
      recordRefOf('BackingKeyLost'),
    ),
    attempts: calls.attempts,
    attemptCount: calls.attemptCount,
  }
}

const CONNECTION = /^KeyStore(?:Created|Failed|Disconnect(?:ing|ed))$/

/** The key stores that are not connected, each with the record that caused this state. */
const storesIn = async (
  { sources }: Logs,
  { kms }: KeyIndex,
  endMicros: number,
): Promise<ReadonlyArray<StoreFacts>> => {
  const stores = [...kms.stores.values()].filter(({ connection }) => connection !== 'CONNECTED')
  const refs = new Map<string, RecordRef>()
  const source = stores.length === 0 ? undefined : sources.find(({ log }) => log === KMS.name)
  // The key index has already read this log, and reports a failure in `broken`.
  void (await source?.read(undefined, (position, payload) => {
    const fact = KMS.facts.decode(payload)
    if (E.isLeft(fact) || fact.right.at > endMicros) return false
    const { at: atMicros, event } = fact.right
    if ('storeId' in event && CONNECTION.test(event.type)) {
      refs.set(event.storeId, { atMicros, reference: referenceTo(KMS.name, position) })
    }
    return true
  }))
  return stores.map((store) => ({ store, cause: refs.get(store.storeId) ?? { atMicros: store.createdAt } }))
}

/** Joins the KMS keys with their CloudTrail events and the data that they encrypt. Reads CloudTrail once, and only if KMS has keys. */
export const kmsFactsIn = async (
  logs: Logs,
  index: KeyIndex,
  end: Moment | undefined,
): Promise<Pick<Facts, 'kmsKeys' | 'deletedKmsKeys' | 'stores' | 'broken'>> => {
  const endMicros = end?.regionMicros ?? Infinity
  const keys = new Map(
    index.kmsKeys
      .filter(({ deletedAtMicros }) => deletedAtMicros === undefined)
      .map((history) => {
        const scheduledMicros = lastStep(history, 'KeyDeletionScheduled')?.atMicros ?? Infinity
        const calls: Calls = { scheduledMicros, callers: new Map(), attempts: [], attemptCount: 0 }
        return [history.key.arn, { history, calls, dependants: [] as Dependant[] }]
      }),
  )
  const deletedKeys = new Map(
    index.kmsKeys.flatMap((history) => {
      const { key, aliases, deletedAtMicros } = history
      const step = deletedAtMicros === undefined ? undefined : lastStep(history, 'KeyDeleted')
      if (step === undefined) return []
      const deleted = { atMicros: step.atMicros, reference: step.reference }
      return [[key.arn, { key, aliases, deleted, dependants: [] as Dependant[] }]]
    }),
  )
  const stores = await storesIn(logs, index, endMicros)
  if (index.kmsKeys.length === 0) return { kmsKeys: [], deletedKmsKeys: [], stores, broken: [] }
  const takes = (line: Buffer, number: number, loggedMicros: number): boolean => {
    const text = line.toString('latin1')
    const calls = loggedMicros > endMicros ? undefined : keys.get(keyOfPlainUse(text) ?? '')?.calls
    if (calls !== undefined) calls.lastUse = () => trailEventAt(Buffer.from(text, 'latin1'), number, loggedMicros)
    return calls !== undefined
  }
  const scanned = await scanTrail(logs, { substring: OF_KMS, takes }, (event) => {
    for (const arn of event.atMicros > endMicros ? [] : keyArnsOf(event.record)) {
      const calls = keys.get(arn)?.calls
      if (calls !== undefined) noteCall(calls, arn, event)
    }
  })
  const isWanted = (arn: string): boolean => {
    const { history, calls } = keys.get(arn) ?? {}
    if (history?.key.manager !== 'CUSTOMER') return deletedKeys.has(arn)
    return keyStateOf(index.kms, history.key) !== 'Enabled' || (calls?.lastUse ?? history.key.lastUse) === undefined
  }
  const found = index.kmsKeys.some(({ key }) => isWanted(key.arn))
    ? await dependantsOf(logs, index.kms, isWanted, end)
    : undefined
  for (const each of found?.dependants ?? [])
    (keys.get(each.keyArn) ?? deletedKeys.get(each.keyArn))?.dependants.push(each)
  return {
    kmsKeys: [...keys.values()].map(({ history, calls, dependants }) => ({
      ...keyFacts(history, index, calls),
      dependants,
    })),
    deletedKmsKeys: [...deletedKeys.values()].filter(({ dependants }) => dependants.length > 0),
    stores,
    broken: [...(E.isLeft(scanned) ? [{ log: EVENTS_LOG, ...scanned.left }] : []), ...(found?.broken ?? [])],
  }
}
