import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { buildCluster } from '../cluster/build-cluster.ts'
import { isSettled } from '../cluster/cluster.ts'
import { drive, pass } from '../cluster/drive.ts'
import { type RealRuntime, newWorld, randomOf } from '../cluster/world.ts'
import { rngFrom } from '../random/rng.ts'
import { KMS_ZONE, newKmsMachine } from './kms-machine.ts'

const STEPS = 60
const STEP_MILLIS = [50, 1500] as const
const FIRST_OUTAGE_MILLIS_MAX = 20_000
const CALM_MILLIS = 6000
const SETTLED_MILLIS = 60_000

/** A ciphertext that KMS returned to a caller. */
type HandedOut = Readonly<{ plaintext: Uint8Array; sealed: unknown }>

export type KmsHistory = Readonly<{
  /** Broken promises. The list must be empty. */
  violations: ReadonlyArray<string>
  handedOut: number
  /** The number of calls that KMS rejected during faults. */
  refused: number
}>

/**
 * Runs KMS on a cluster whose HSMs lose power and are cut off, while KMS itself crashes too. No key is deleted, so every ciphertext must
 * decrypt at the end. The first use of `alias/hsmlab` may fall into an outage, and each HSM must be able to serve it alone afterwards.
 */
export const runKmsHistory = async (ground: RealRuntime, seed: string): Promise<KmsHistory> => {
  const world = newWorld(ground, seed, 'stand-in')
  const options = { syncPeriodMillis: 500, waivedFor: [], hasSecondProxy: false, snapshots: true }
  const { cluster, image } = await drive(world, buildCluster(world, options))
  const { trustAnchor, controllerKeys } = image().trust
  const kms = await newKmsMachine(cluster, { trustAnchor, controllerKey: controllerKeys.signing.publicKey })
  kms.start()
  await pass(world, SETTLED_MILLIS, kms.isOpen)

  const rng = rngFrom(`${seed}/kms`)
  const random = randomOf(world, 'callers of kms')
  const violations: string[] = []
  const handedOut: HandedOut[] = []
  const keys: string[] = ['alias/hsmlab']
  let refused = 0

  const encrypt = async (): Promise<void> => {
    const plaintext = random.bytes(16)
    const KeyId = keys[rng.below(keys.length)] ?? ''
    const answer = await kms.call('Encrypt', { KeyId, Plaintext: plaintext })
    if (answer === undefined) return
    if (E.isLeft(answer)) refused += 1
    else handedOut.push({ plaintext, sealed: answer.right['CiphertextBlob'] })
  }

  /** Returns the error, or `undefined` if the plaintext is correct. */
  const decrypt = async ({ plaintext, sealed }: HandedOut): Promise<string | undefined> => {
    const answer = await kms.call('Decrypt', { CiphertextBlob: sealed })
    if (answer === undefined) return 'KMS does not run'
    if (E.isLeft(answer)) return answer.left.code
    const isSame = toBase64(answer.right['Plaintext'] as Uint8Array) === toBase64(plaintext)
    if (!isSame) violations.push('KMS decrypted something else')
    return undefined
  }

  const decryptOne = async (): Promise<void> => {
    const one = handedOut[rng.below(handedOut.length)]
    const error = one && (await decrypt(one))
    if (error !== undefined) refused += 1
    // This error would make a caller discard the ciphertext.
    if (error === 'InvalidCiphertextException') violations.push('KMS called its own ciphertext invalid')
  }

  const createKey = async (): Promise<void> => {
    const stores = await kms.call('DescribeCustomKeyStores', {})
    const [store] =
      stores !== undefined && E.isRight(stores)
        ? (stores.right['CustomKeyStores'] as ReadonlyArray<{ CustomKeyStoreId: string }>)
        : []
    const inStore = store !== undefined && rng.happens(0.5)
    const input = inStore ? { Origin: 'AWS_CLOUDHSM', CustomKeyStoreId: store.CustomKeyStoreId } : {}
    const created = await kms.call('CreateKey', input)
    if (created !== undefined && E.isRight(created))
      keys.push((created.right['KeyMetadata'] as { KeyId: string }).KeyId)
  }

  const rotate = async (): Promise<void> => {
    // A rotation may be refused or fail. Ciphertexts must stay readable in either case.
    void (await kms.call('RotateKeyOnDemand', { KeyId: keys[rng.below(keys.length)] ?? '' }))
  }

  const breakSomething = (): void => {
    const machine = cluster.machines[rng.below(cluster.machines.length)]
    const millis = rng.between(100, 5000)
    const later = (heal: () => void): void => void world.clock.after(millis, heal)
    switch (rng.below(5)) {
      case 0:
        machine?.killProcess()
        return later(() => machine?.start())
      case 1:
        machine?.losePower()
        return later(() => machine?.start())
      case 2:
        kms.killProcess()
        return later(kms.start)
      case 3:
        kms.losePower()
        return later(kms.start)
      default:
        return later(world.bus.network.cut(KMS_ZONE, machine?.zone ?? ''))
    }
  }

  for (const machine of cluster.machines.filter(() => rng.happens(0.5))) {
    machine.killProcess()
    world.clock.after(rng.between(100, FIRST_OUTAGE_MILLIS_MAX), machine.start)
  }
  for (let step = 0; step < STEPS; step += 1) {
    const actions = [encrypt, encrypt, encrypt, decryptOne, decryptOne, createKey, rotate] as const
    // Calls are not awaited, because a call never resolves if its process dies.
    if (rng.happens(0.25)) breakSomething()
    else void rng.pick(actions)()
    await world.clock.advance(rng.between(...STEP_MILLIS))
  }

  world.bus.network.heal()
  for (const machine of cluster.machines) machine.start()
  kms.start()
  const isWell = await pass(world, SETTLED_MILLIS, () => isSettled(cluster) && kms.isOpen())
  if (!isWell) violations.push(`the cluster or KMS does not come back (${kms.failure() ?? 'no failure'})`)
  for (const one of handedOut) {
    const error = await drive(world, decrypt(one))
    if (error !== undefined) violations.push(`a ciphertext is lost: ${error}`)
  }
  for (const survivor of [undefined, ...cluster.machines]) {
    const others = cluster.machines.filter((machine) => survivor !== undefined && machine !== survivor)
    for (const machine of others) machine.killProcess()
    const answer = await drive(world, kms.call('Encrypt', { KeyId: 'alias/hsmlab', Plaintext: random.bytes(16) }))
    if (answer === undefined || E.isLeft(answer))
      violations.push(`alias/hsmlab fails in ${survivor?.zone ?? 'all zones'}: ${answer?.left.message}`)
    for (const machine of others) machine.start()
    await world.clock.advance(CALM_MILLIS)
  }
  return {
    violations: [...violations, ...cluster.findings.map(({ what }) => what)],
    handedOut: handedOut.length,
    refused,
  }
}
