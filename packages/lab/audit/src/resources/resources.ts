import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { foldOf } from '@hsmlab/aws-kit'
import { keyStateOf, KMS, type KmsKey } from '@hsmlab/aws-kms'
import { type CurrentObject, currentObjects, S3 } from '@hsmlab/aws-s3'
import { utf8Bytes } from '@hsmlab/base'
import { controllerFold } from '@hsmlab/controller'
import type { HsmEvent, HsmState, KeyRecord } from '@hsmlab/domain/hsm'
import type { Fact } from '@hsmlab/event-sourcing'
import type { StateFold } from '@hsmlab/event-store'
import type { AsyncResult } from '@hsmlab/operator-api'
import { clusterItems, keyItem } from '../diff/cluster-items.ts'
import { bucketItems, kmsItems } from '../diff/region-items.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import type { Control } from '../logs/read-running-log.ts'
import { withLogs } from '../open/with-logs.ts'
import { type BrokenLog, isCurrent, withDepartures } from '../replay/departures.ts'
import { foldLog, hsmFold } from '../replay/fold.ts'
import { historyIn } from '../replay/history.ts'
import { ciphertextKeyIds, type ContentCache, contentOf, isCached, readContents } from './contents.ts'
import { type Candidate, type EncryptedResource, encryptedOf } from './encrypted.ts'
import {
  ofFile,
  ofItem,
  ofObject,
  ofOtherServices,
  PENDING_DELETION,
  type Resource,
  type UserFile,
} from './resource.ts'

/** The resources of an instance at one moment. */
export type ResourceState = Readonly<{
  present: ReadonlyArray<Resource>
  /** The objects and HSM keys that the logs have ever had, and that are overwritten or deleted now. */
  destroyed: ReadonlyArray<Resource>
  encrypted: ReadonlyArray<EncryptedResource>
  /** The same, if disabled keys count as lost. Missing if no key is disabled. */
  withDisabledKeys?: ReadonlyArray<EncryptedResource>
  /** The number of KMS keys that are deleted or scheduled for deletion. */
  lostKmsKeys: number
  /** The titles of the objects and files whose contents could not be read. Missing if there are none. */
  unread?: ReadonlyArray<string>
}>

export type ResourceOptions = Readonly<{
  contents: ContentCache
  /** The files of the user, by name. `FOLDER/*` has the value `undefined` if not all files of a folder are listed. */
  files: ReadonlyMap<string, UserFile | undefined>
}>

/** CloudTrail delivers its files on its own schedule, whatever a program does. */
const isOfProgram = ({ key }: CurrentObject): boolean => !/(?:^|\/)AWSLogs\//.test(key)

const recordsIn = (event: HsmEvent): ReadonlyArray<KeyRecord> => {
  if (event.type === 'KeyPairGenerated') return [event.publicRecord, event.privateRecord]
  const { type } = event
  return type === 'KeyGenerated' || type === 'KeyCreated' || type === 'KeyChanged' || type === 'KeyInserted'
    ? [event.record]
    : []
}

/** Replays the logs whose events matter besides their state. It collects every HSM key and object, and the deleted KMS keys. */
const replayed = async (logs: Logs) => {
  const broken: BrokenLog[] = []
  const stateOf = async <State, Event>(
    name: string,
    fold: StateFold<State, Event>,
    see?: (fact: Fact<Event>, before: State) => void,
  ): Promise<State | undefined> => {
    const source = logs.sources.find(({ log }) => log === name)
    if (source === undefined) return undefined
    const evolve: typeof fold.evolve = (state, fact) => {
      see?.(fact, state)
      return fold.evolve(state, fact)
    }
    const folded = await foldLog({ ...fold, evolve }, source)
    if (E.isRight(folded)) return folded.right.state
    broken.push({ log: name, ...folded.left })
    return undefined
  }
  /** By identity, with the last label. */
  const everyKey = new Map<string, Resource>()
  const seeKeys = ({ at, event }: Fact<HsmEvent>): void => {
    for (const key of recordsIn(event).flatMap((record) => ofItem(keyItem('', record)) ?? []))
      everyKey.set(key.identity, { ...key, createdAt: Math.min(at, everyKey.get(key.identity)?.createdAt ?? at) })
  }
  const hsms = new Map<string, HsmState>()
  for (const { log } of logs.sources.filter((source) => isOfHsms(source.log))) {
    const state = await stateOf(log, hsmFold, seeKeys)
    if (state !== undefined) hsms.set(log, state)
  }
  const plane = await stateOf('controller', controllerFold)
  const deletedKmsKeys: KmsKey[] = []
  const kms = await stateOf(KMS.name, foldOf(KMS), ({ event }, { keys }) => {
    const key = event.type === 'KeyDeleted' ? keys.get(event.arn) : undefined
    if (key !== undefined) deletedKmsKeys.push(key)
  })
  const everyObject: CurrentObject[] = []
  const s3 = await stateOf(S3.name, foldOf(S3), ({ at, event }) => {
    if (event.type === 'ObjectStored') everyObject.push({ ...event, at })
  })
  return { broken, hsms, plane, kms, s3, everyKey, deletedKmsKeys, everyObject }
}

/** The S3 encryption clients keep an object's wrapped data key in its metadata. */
const keyIdsOf = (object: CurrentObject, contents: ContentCache): ReadonlyArray<string> => [
  ...contentOf(object, contents).keyIds,
  ...Object.values(object.metadata ?? {}).flatMap((value) => ciphertextKeyIds(utf8Bytes(value))),
]

const candidateOf = ({ kind, name, title, fields: { key } }: Resource, keyIds: ReadonlyArray<string>): Candidate => ({
  kind,
  name,
  title,
  keyArn: typeof key === 'string' ? key : undefined,
  keyIds,
})

const sameKey = ({ kind, name, identity }: Resource): string => `${kind}\n${name}\n${identity}`

const resourcesIn = async (
  logs: Logs,
  control: Control | undefined,
  { contents, files }: ResourceOptions,
): AsyncResult<ResourceState> => {
  const { broken, hsms, plane, kms = KMS.empty(), s3 = S3.empty(), ...seen } = await replayed(logs)
  const isRead = (log: string): boolean => isOfHsms(log) || ['controller', KMS.name, S3.name].includes(log)
  const others = await historyIn({ ...logs, sources: logs.sources.filter(({ log }) => !isRead(log)) })
  if (E.isLeft(others)) return others
  const unreadLog = [...(await withDepartures(logs, broken)), ...others.right.broken].find(isCurrent)
  if (unreadLog !== undefined)
    return E.left({ code: unreadLog.code, message: `${unreadLog.log}: ${unreadLog.message}` })

  const objects = currentObjects(s3).filter(isOfProgram)
  const read = control && (await readContents(control, objects, contents))
  const resourceOf = (object: CurrentObject): Resource => ({
    ...ofObject(object, contentOf(object, contents).digest),
    bytes: read?.get(object),
  })
  const items = [...(plane === undefined ? [] : clusterItems(plane, hsms)), ...kmsItems(kms), ...bucketItems(s3)]
  const ofItems = items
    .flatMap((item) => ofItem(item) ?? [])
    .map((each) => ({ ...(each.kind === 'HSM key' && seen.everyKey.get(each.identity)), ...each }))
  const ofOthers = ofOtherServices(others.right)
  const ofFiles = [...files].flatMap(([name, file]) => (file === undefined ? [] : ofFile(name, file)))
  const present = [...ofItems, ...objects.map(resourceOf), ...ofOthers, ...ofFiles]
  const [keyIdentities, kept] = [new Set(ofItems.map(({ identity }) => identity)), new Set(present.map(sameKey))]
  const everyObject = new Map(
    seen.everyObject
      .filter(isOfProgram)
      .map(resourceOf)
      .map((each) => [sameKey(each), each]),
  )
  const candidates = [
    ...objects.map((object) => candidateOf(resourceOf(object), keyIdsOf(object, contents))),
    ...ofOthers.map((each) => candidateOf(each, [])),
    ...ofFiles.map((each) => candidateOf(each, each.bytes === undefined ? [] : ciphertextKeyIds(each.bytes))),
  ]
  const pendingDeletion = items.filter(
    ({ kind, fields }) => kind === 'kms-key' && PENDING_DELETION.test(String(fields['state'])),
  )
  const disabled = [...kms.keys.values()].filter((key) => keyStateOf(kms, key) === 'Disabled')
  const unread = [
    ...objects.filter((object) => !isCached(object, contents)).map((object) => resourceOf(object).title),
    ...[...files].flatMap(([name, file]) => (file?.bytes === undefined ? `file ${name}` : [])),
  ]
  return E.right({
    ...(unread.length > 0 && { unread }),
    present,
    destroyed: [
      ...[...seen.everyKey.values()].filter(({ identity }) => !keyIdentities.has(identity)),
      ...[...everyObject.values()].filter((each) => !kept.has(sameKey(each))),
    ],
    encrypted: encryptedOf(candidates, kms, seen.deletedKmsKeys),
    ...(disabled.length > 0 && { withDisabledKeys: encryptedOf(candidates, kms, seen.deletedKmsKeys, disabled) }),
    lostKmsKeys: pendingDeletion.length + seen.deletedKmsKeys.length,
  })
}

/** Reads the resources of an instance by replaying its logs. Fails if a log that is still in use cannot be read. */
export const resourcesOf = (instance: InstanceAddress, options: ResourceOptions): AsyncResult<ResourceState> =>
  withLogs(instance, (logs, control) => resourcesIn(logs, control, options))
