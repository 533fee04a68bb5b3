import * as E from 'fp-ts/lib/Either.js'
import type { Service, ServiceModel } from '@hsmlab/aws-front'
import {
  derivedKey,
  type HasCallService,
  type Opening,
  type RunningService,
  type ServiceEnv,
  serviceOn,
} from '@hsmlab/aws-kit'
import { removeUnfinished, sealedSecrets } from '@hsmlab/event-store'
import { type HasByteFiles, type HasDiskCipher, LENIENT } from '@hsmlab/ports'
import { blockFiles } from './blocks/block-files.ts'
import { MODEL } from './direct/model.ts'
import { directService } from './direct/service.ts'
import { type Disk, diskOf } from './disk/disk.ts'
import type { Ebs, ProfileFinder } from './ebs.ts'
import { volumeService } from './ec2-service.ts'
import { hostKeys, SECRETS } from './keys/host-keys.ts'
import { DATA_KEY_BYTES, kmsKeys } from './keys/kms-keys.ts'
import { sweeper } from './sweep.ts'

export type EbsEnv = ServiceEnv &
  HasCallService &
  HasDiskCipher &
  HasByteFiles &
  Readonly<{
    /** The controller's EC2 operations. */
    network: Service
    profileNamed: ProfileFinder
  }>

export type RunningEbs = RunningService & Readonly<{ disk: Disk }>

export const models: ReadonlyArray<ServiceModel> = [MODEL]

/** AWS does not document how long a snapshot takes. */
const SLOW_SNAPSHOT_MICROS = 60_000_000

export const open = async (env: EbsEnv, log: Ebs['log']): Opening<RunningEbs> => {
  const { engine, files, rootKey, now, callService, network, strictness = LENIENT, isRealTime = false } = env
  const blocks = blockFiles(env)
  const secrets = sealedSecrets(env, rootKey, SECRETS)
  const ebs: Ebs = {
    env,
    log,
    blocks,
    kms: kmsKeys(callService),
    hosts: hostKeys({ files }, secrets),
    secrets,
    snapshotMicros: isRealTime ? SLOW_SNAPSHOT_MICROS : 0,
    ownKey: derivedKey(engine, rootKey, 'hsmlab ebs volumes', DATA_KEY_BYTES),
    sweep: sweeper(log, blocks.drop),
    failures: new Map(),
    strictness,
    profileNamed: env.profileNamed,
    now,
  }
  const refuse = () => log.unconfirmed
  return E.right({
    services: [serviceOn(ebs, (caused) => volumeService(caused, network)), serviceOn(ebs, directService)],
    disk: log.isDamaged() ? { size: refuse, read: async () => refuse(), write: async () => refuse() } : diskOf(ebs),
    removeUnnamed: () => removeUnfinished(env, 'ebs', (id) => log.state().files.has(id)),
    close: async () => {
      await blocks.close()
      await files.close()
    },
  })
}
