import * as E from 'fp-ts/lib/Either.js'
import { type Base64, canonicalJson, toBase64, utf8Bytes } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { AvailabilityZone, ClusterId, CommandId, HsmId } from '@hsmlab/domain'
import type { DeviceHome, DeviceStorage, Disk, Nvram, StoreFailure } from '@hsmlab/ports'
import { memoryBus, memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { type ControlRequestOf, Membership } from '@hsmlab/protocol'
import type { HsmEnv } from '../src/device/hsm-env.ts'
import { controlClient } from '@hsmlab/control-channel'
import { createHsm } from '../src/device/open-hsm.ts'
import { passwordCache } from '../src/operations/password-cache.ts'
import { startHsmNode } from '../src/node/hsm-node.ts'

export const hsmId = 'hsm-aaaaaaaaaaa' as HsmId
const availabilityZone = 'us-east-1a' as AvailabilityZone
const full: E.Either<StoreFailure, never> = E.left({ _tag: 'StoreFull' })

/** A disk that fails the batches for which `isFull` is true. Batches are numbered from 0. */
export const fullDisk = (disk: Disk, isFull: (batch: number) => boolean): Disk => {
  let batches = 0
  return {
    ...disk,
    open: async (create) => {
      const opened = await disk.open(create)
      if (E.isLeft(opened)) return opened
      const store = opened.right
      return E.right({
        ...store,
        batch: async (operations) => (isFull(batches++) ? full : await store.batch(operations)),
      })
    },
  }
}

/** An hsm-node with one HSM, and the controller's channel to it. */
export const lab = () => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const working = seededRandom('rack')
  const generator = { isStuck: false }
  const random = { bytes: (count: number) => (generator.isStuck ? new Uint8Array(count) : working.bytes(count)) }
  const engine = quickEngine({ random })
  const unasked = () => {
    throw new Error('nobody asks for certificates here')
  }
  const env: HsmEnv = {
    bus: memoryBus({ clock }),
    clock,
    random,
    engine,
    logger: memoryLogger(),
    certificates: {
      verifyChain: unasked,
      verifyClusterCertificate: unasked,
      verifySignature: unasked,
      verifyTrustAnchor: unasked,
      verifyClient: unasked,
      certifiesKey: unasked,
    },
    hardware: { roots: { aws: '', manufacturer: '' }, issueIdentity: unasked, certifyListener: unasked },
    settings: { passwordIterations: 1, syncPeriodMillis: 1000, clusterKey: 'ec' },
    passwordCache: passwordCache(engine),
    backupAuthorities: { manufacturerKey: new Uint8Array(32).fill(1), awsKey: new Uint8Array(32).fill(2) },
  }
  const controller = engine.ed25519.generate()
  const request: ControlRequestOf<'provisionHsm'> = {
    commandId: 'provision' as CommandId,
    hsmId,
    clusterId: 'cluster-aaaaaaaaaaa' as ClusterId,
    lane: 1,
    availabilityZone,
    eniIp: '10.0.0.10',
    hsmType: 'hsm2m.medium',
    mode: 'FIPS',
    first: false,
    controllerKey: toBase64(controller.publicKey),
  }
  /** A signed membership without members. Installing it is a write that any HSM accepts. */
  const emptyMembership = (): readonly [document: string, signature: Base64] => {
    const { clusterId, mode, hsmType } = request
    const document = canonicalJson(Membership.encode({ clusterId, version: 1, mode, hsmType, members: [] }))
    return [document, toBase64(engine.ed25519.sign(controller.privateKey, utf8Bytes(document)))]
  }
  const provision = (home: DeviceHome) => createHsm(env, home, request)
  let removed = 0
  const start = async (home: DeviceHome, options: Pick<Parameters<typeof startHsmNode>[1], 'envOf'> = {}) => {
    const storage: DeviceStorage = {
      list: () => Promise.resolve([hsmId]),
      home: () => home,
      remove: () => {
        removed += 1
        return Promise.resolve()
      },
    }
    const controllerKey = engine.x25519.generate()
    const hsmNodeKey = engine.x25519.generate()
    const hsmNode = await startHsmNode(env, {
      availabilityZone,
      hsmNodeKey,
      controllerKey: controllerKey.publicKey,
      storage,
      ...options,
    })
    const notified: string[] = []
    const client = controlClient(env, {
      availabilityZone,
      controllerKey,
      hsmNodeKey: hsmNodeKey.publicKey,
      onNotification: ({ what }) => void notified.push(what),
    })
    const ask: typeof client.request = async (name, asked, millis) => {
      let done = false
      const answer = client.request(name, asked, millis)
      void answer.finally(() => {
        done = true
      })
      for (let i = 0; i < 1000 && !done; i += 1) await clock.advance(5)
      return answer
    }
    return { ...hsmNode, ask, notified }
  }
  return { clock, env, generator, request, emptyMembership, provision, start, removed: () => removed }
}

export const homeOn = (disk: Disk): DeviceHome => ({ disk, deviceKey: memoryDisk().nvram })

export const isKeyGone = async ({ deviceKey }: DeviceHome): Promise<boolean> => {
  const cell = await deviceKey.read()
  return E.isRight(cell) && cell.right !== undefined && cell.right.subarray(32).every((byte) => byte === 0)
}

/** A cell that refuses writes while `isStuck` is true. */
export const stuckCell = (cell: Nvram, isStuck: () => boolean): Nvram => ({
  ...cell,
  write: async (bytes) => (isStuck() ? full : await cell.write(bytes)),
})

export const decommission = { commandId: 'd' as CommandId, hsmId }
