import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import type { Dependant } from '@hsmlab/aws-kit'
import { isCryptographic, keyStateOf, KMS, type KmsEvent, policyOf, strangerAccess } from '@hsmlab/aws-kms'
import { dependantsOf } from '../keys/dependants.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import { decodeKmsFact, type KmsKeyHistory } from '../keys/kms-keys.ts'
import { referenceTo } from '../keys/reference.ts'
import { isSecondCopy, type TrailEventAt, trailEventAt, visitBatch } from '../keys/scan-trail.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { readDecoded, scanLog } from '../logs/scan-log.ts'
import type { Moment } from '../replay/moment.ts'
import { keyArnsOf } from '../actions/call-action.ts'
import { callerOf } from '../actions/caller.ts'
import type { Facts, KmsKeyFacts, RecordRef, StoreFacts, UseRef } from './facts.ts'
import { EVIDENCE_MAX } from './finding.ts'

const OF_KMS = '"eventSource":"kms.amazonaws.com"'

/** The calls that were refused because the key's deletion was pending, newest first. */
type Attempts = Readonly<{ use: UseRef; earlier: Attempts | undefined }>

/** The CloudTrail data about one key. `callers` maps each modifying operation to its last caller. */
type Calls = Readonly<{ callers?: ReadonlyMap<string, string>; attempts?: Attempts; lastUse?: () => UseRef }>

/** `events` counts the events so far. */
type TrailState = { readonly byKey: Map<string, Calls>; events: number; sharedId?: string | undefined }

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

const withCall = (calls: Calls, arn: string, event: TrailEventAt): Calls => {
  const { eventName: operation, errorCode, errorMessage = '' } = event.record
  if (!isCryptographic(operation))
    return errorCode === undefined
      ? { ...calls, callers: new Map(calls.callers).set(operation, callerText(event.record)) }
      : calls
  if (errorCode === undefined) return { ...calls, lastUse: () => useRefOf(event) }
  if (!errorMessage.includes(`${arn} is pending`)) return calls
  return { ...calls, attempts: { use: useRefOf(event), earlier: calls.attempts } }
}

const scanCalls = (source: LogSource, endMicros: number) =>
  scanLog<TrailState>(source, {
    id: OF_KMS,
    start: () => ({ byKey: new Map(), events: 0 }),
    copy: (state) => ({ ...state, byKey: new Map(state.byKey) }),
    step: (state, _position, payload) => {
      const { byKey } = state
      state.events = visitBatch(payload, state.events, Buffer.from(OF_KMS), (line, number, loggedMicros) => {
        const text = line.toString('latin1')
        const used = loggedMicros > endMicros ? undefined : keyOfPlainUse(text)
        if (used !== undefined) {
          let use: UseRef | undefined
          const lastUse = () => (use ??= useRefOf(trailEventAt(Buffer.from(text, 'latin1'), number, loggedMicros)))
          byKey.set(used, { ...byKey.get(used), lastUse })
          return
        }
        const event = trailEventAt(line, number, loggedMicros)
        if (isSecondCopy(state, event) || event.atMicros > endMicros) return
        for (const arn of keyArnsOf(event.record)) byKey.set(arn, withCall(byKey.get(arn) ?? {}, arn, event))
      })
      return true
    },
  })

/** The attempts since the key's deletion was last scheduled, oldest first. */
const attemptsOf = (history: KmsKeyHistory, { attempts }: Calls): ReadonlyArray<UseRef> => {
  const scheduledMicros = lastStep(history, 'KeyDeletionScheduled')?.atMicros ?? Infinity
  const uses: UseRef[] = []
  for (let each = attempts; each !== undefined; each = each.earlier) uses.push(each.use)
  return uses.filter(({ atMicros }) => atMicros >= scheduledMicros).reverse()
}

const keyFacts = (
  history: KmsKeyHistory,
  { kms }: KeyIndex,
  calls: Calls,
  dependants: ReadonlyArray<Dependant>,
): Omit<KmsKeyFacts, 'strangerAccess'> => {
  const attempts = attemptsOf(history, calls)
  const { key, aliases } = history
  const recordRefOf = (type: KmsEvent['type'], operation = ''): RecordRef | undefined => {
    const step = lastStep(history, type)
    return step && { atMicros: step.atMicros, reference: step.reference, by: calls.callers?.get(operation) }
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
    lastUse: calls.lastUse?.() ?? noted,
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
    attempts: attempts.slice(0, EVIDENCE_MAX),
    attemptCount: attempts.length,
    dependants,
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
  void (
    source &&
    (await readDecoded(source, decodeKmsFact, (position, fact) => {
      if (E.isLeft(fact) || fact.right.at > endMicros) return false
      const { at: atMicros, event } = fact.right
      if ('storeId' in event && CONNECTION.test(event.type)) {
        refs.set(event.storeId, { atMicros, reference: referenceTo(KMS.name, position) })
      }
      return true
    }))
  )
  return stores.map((store) => ({ store, cause: refs.get(store.storeId) ?? { atMicros: store.createdAt } }))
}

/** Joins the KMS keys with their CloudTrail events and the data that they encrypt. Reads CloudTrail once, and only if KMS has keys. */
export const kmsFactsIn = async (
  logs: Logs,
  index: KeyIndex,
  end: Moment | undefined,
  machineMicros: number,
): Promise<Pick<Facts, 'kmsKeys' | 'deletedKmsKeys' | 'stores' | 'broken'>> => {
  const endMicros = end?.regionMicros ?? Infinity
  const trail = index.kmsKeys.length === 0 ? undefined : logs.sources.find(({ log }) => log === EVENTS_LOG)
  const scanned = trail && (await scanCalls(trail, endMicros))
  const keys = new Map(
    index.kmsKeys
      .filter(({ deletedAtMicros }) => deletedAtMicros === undefined)
      .map((history) => {
        const calls = scanned?.state.byKey.get(history.key.arn) ?? {}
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
  // Most keys have the same policy, so each text is parsed once.
  const policies = new Map<string, ReturnType<typeof policyOf>>()
  return {
    kmsKeys: [...keys.values()].map(({ history, calls, dependants }) => {
      const { key, aliases } = history
      const policy = policies.getOrInsertComputed(key.policy, () => policyOf(key))
      const access = strangerAccess(key, key.manager === 'CUSTOMER' ? policy : [], aliases, machineMicros)
      return { ...keyFacts(history, index, calls, dependants), strangerAccess: access }
    }),
    deletedKmsKeys: [...deletedKeys.values()].filter(({ dependants }) => dependants.length > 0),
    stores,
    broken: [
      ...(scanned && E.isLeft(scanned.read) ? [{ log: EVENTS_LOG, ...scanned.read.left }] : []),
      ...(found?.broken ?? []),
    ],
  }
}
