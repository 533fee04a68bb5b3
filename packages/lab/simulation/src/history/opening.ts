import { buildCluster, type ClusterImage, type ClusterOptions, resumeCluster } from '../cluster/build-cluster.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { drive } from '../cluster/drive.ts'
import { type Cryptography, type RealRuntime, newWorld, type World } from '../cluster/world.ts'
import type { CreatedKey } from './record.ts'
import { makeSteadyKeys } from './steady-keys.ts'

/** A ready cluster, and the keys that all its HSMs have. */
export type Opening = Readonly<{ cluster: Cluster; steady: ReadonlyMap<number, CreatedKey> }>

/** Builds the cluster of a history in its own world. */
export const openNew = async (world: World, options: ClusterOptions): Promise<Opening> => {
  const { cluster } = await buildCluster(world, options)
  return { cluster, steady: await makeSteadyKeys(cluster) }
}

type Prototype = Readonly<{ image: ClusterImage; steady: ReadonlyMap<number, CreatedKey> }>

const makePrototype = async (ground: RealRuntime, cryptography: Cryptography): Promise<Prototype> => {
  const world = newWorld(ground, 'prototype', cryptography)
  const { cluster, image } = await drive(
    world,
    buildCluster(world, { syncPeriodMillis: 1000, waivedFor: [], hasSecondProxy: false, snapshots: false }),
  )
  const steady = await drive(world, makeSteadyKeys(cluster))
  return { image: image(), steady }
}

const prototypes = new WeakMap<RealRuntime, Map<Cryptography, Promise<Prototype>>>()

const prototypeOf = (ground: RealRuntime, cryptography: Cryptography): Promise<Prototype> => {
  const created = prototypes.getOrInsertComputed(ground, () => new Map<Cryptography, Promise<Prototype>>())
  return created.getOrInsertComputed(cryptography, () => makePrototype(ground, cryptography))
}

/**
 * Most histories start the same cluster from its disks, because building one takes as long as a history. The cluster has its
 * own fixed seed, so a history still depends only on its seed.
 */
export const openPrototype = async (ground: RealRuntime, world: World, options: ClusterOptions): Promise<Opening> => {
  const { image, steady } = await prototypeOf(ground, world.cryptography)
  return { cluster: await drive(world, resumeCluster(world, image, options)), steady }
}
