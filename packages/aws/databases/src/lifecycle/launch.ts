import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { fromBase64, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { change, type Fleet, newest } from '../fleet.ts'
import type { Owner, SealedKey } from '../keys/file-keys.ts'
import { VALID } from '../refusals.ts'
import { hasName, instanceArn, instancesIn } from '../resources/find.ts'
import type { DatabaseEventOf, Origin } from '../state/events.ts'
import { type Instance, namedFiles, type Snapshot } from '../state/state.ts'
import { bringUp, type FileKey } from './bring-up.ts'
import { newId } from './new-id.ts'
import { dropFiles, settle } from './steps.ts'
import { withAddress } from './with-address.ts'

type LaunchRequest = Omit<
  DatabaseEventOf<'InstanceCreationStarted'>,
  'account' | 'address' | 'arn' | 'files' | 'origin' | 'port' | 'region' | 'resourceId' | 'seal' | 'service' | 'type'
>

export type Launch = Readonly<{
  wanted: LaunchRequest
  /** `undefined` selects any free port. */
  port: number | undefined
  /** The master password for an empty database, or the snapshot to restore. */
  from: Readonly<{ password: string }> | Snapshot
  /** Fetches the file key from KMS. If omitted, the files are not encrypted. */
  key?: ((owner: Owner) => Promise<Outcome<SealedKey>>) | undefined
}>

const originOf = ({ secrets, databases }: Fleet, resourceId: string, from: Launch['from']): Origin =>
  'password' in from
    ? { verifier: toBase64(secrets.seal(resourceId, utf8Bytes(databases.verifierOf(from.password)))) }
    : { files: from.files, isEncrypted: from.seal !== undefined }

/** Returns the version of the server, which may have been downloaded for this instance. */
const makeFiles = async (
  { databases, secrets }: Fleet,
  instance: Instance,
  dataKey: FileKey,
): Promise<E.Either<string, string>> => {
  const { origin, files: id, version, masterUser: user, database } = instance
  if ('files' in origin) {
    const source = { id: origin.files, dataKey: origin.isEncrypted ? dataKey : undefined }
    const copied = await databases.copy(source, { id, dataKey })
    return E.isLeft(copied) ? E.left(copied.left.message) : E.right(version)
  }
  const opened = secrets.open(instance.resourceId, fromBase64(origin.verifier))
  const verifier = opened && utf8Text(opened)
  if (verifier === undefined) return E.left('The password of the master user was sealed under another key.')
  const created = await databases.make({ id, dataKey }, { version, login: { user, verifier }, database })
  return E.isLeft(created) ? E.left(created.left.message) : created
}

/** Creates the files of an instance that is `creating`, and starts its server. */
export const build = async (fleet: Fleet, instance: Instance, fileKey: FileKey): Promise<void> => {
  const created = await makeFiles(fleet, instance, fileKey)
  // The next start of hsmlab creates the files again.
  if (fleet.servers.isClosed()) return
  if (E.isLeft(created)) await settle(fleet, instance, 'creating', 'failed', created.left)
  else {
    const version = created.right
    // If this write fails, the instance is still `creating`, so `resume` builds it again.
    void (await change(fleet, () =>
      E.right(version === instance.version ? [] : [{ type: 'InstanceModified', arn: instance.arn, version }]),
    ))
    await bringUp(fleet, { ...instance, version }, fileKey)
  }
  if ('files' in instance.origin) await dropFiles(fleet, instance.origin.files)
}

const checkRoom = (fleet: Fleet, place: AccountRegion, { wanted, from }: Launch): Outcome<void> => {
  const { refusals, quotas } = fleet.rules
  const others = instancesIn(fleet, place)
  if (others.some(hasName(wanted.identifier))) return refusals.instanceExists
  if (others.length >= quotas.instances) return refusals.tooManyInstances(quotas.instances)
  return 'files' in from && !namedFiles(fleet.log.state()).has(from.files)
    ? refusals.noSuchSnapshot(from.identifier)
    : VALID
}

/** Creates an instance. Resolves with the status `creating`, while the files are still being written. */
export const launch = async (fleet: Fleet, place: AccountRegion, requested: Launch): Promise<Outcome<Instance>> => {
  const { wanted, port, from, key } = requested
  const { servers, keys, rules } = fleet
  const room = checkRoom(fleet, place, requested)
  if (E.isLeft(room)) return room
  const resourceId = newId(fleet, 'db-')
  const owner = {
    arn: instanceArn(fleet, place, wanted.identifier),
    account: place.account,
    region: place.region,
    resourceId,
  }
  const sealed = await key?.(owner)
  if (sealed !== undefined && E.isLeft(sealed)) return sealed
  const { seal, fileKey } = sealed?.right ?? {}
  const origin = originOf(fleet, resourceId, from)
  const created = await withAddress(fleet, port, (address) => {
    const instance = {
      ...wanted,
      ...owner,
      ...address,
      service: rules.name,
      files: resourceId,
      origin,
      ...(seal && { seal }),
    }
    // Check again: another request may have arrived during the KMS call.
    const written = change(fleet, () =>
      E.map(() => [{ type: 'InstanceCreationStarted', ...instance } as const])(checkRoom(fleet, place, requested)),
    )
    void servers.work(owner, undefined, async () => {
      const now = E.isRight(await written) ? newest(fleet, owner) : undefined
      if (now?.status === 'creating') await build(fleet, now, fileKey)
    })
    return written
  })
  const instance = newest(fleet, owner)
  // After a failed write the instance may still exist, and then it needs its grant.
  if (instance === undefined && seal !== undefined) await keys.release(seal, owner)
  if (E.isLeft(created)) return created
  return instance === undefined ? rules.refusals.noSuchInstance(wanted.identifier) : E.right(instance)
}
