import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { buildCluster } from '../src/cluster/build-cluster.ts'
import { drive, pass } from '../src/cluster/drive.ts'
import { newWorld } from '../src/cluster/world.ts'
import { newKmsMachine } from '../src/kms/kms-machine.ts'
import { ground } from '../src/ground.ts'

/** Uses alias/hsmlab with one HSM, starts the others, and kills `victim` `millis` later. */
const useAfterLoss = async (victim: 'first HSM' | 'controller', millis: number): Promise<string> => {
  const world = newWorld(ground, 'first-use', 'stand-in')
  const options = { syncPeriodMillis: 500, waivedFor: [], hasSecondProxy: false, snapshots: true }
  const { cluster, image } = await drive(world, buildCluster(world, options))
  const { trustAnchor, controllerKeys } = image().trust
  const kms = await newKmsMachine(cluster, { trustAnchor, controllerKey: controllerKeys.signing.publicKey })
  kms.start()
  await pass(world, 60_000, kms.isOpen)
  const use = async (): Promise<string> => {
    const answer = await drive(world, kms.call('Encrypt', { KeyId: 'alias/hsmlab', Plaintext: new Uint8Array(1) }))
    return answer !== undefined && E.isRight(answer) ? 'works' : JSON.stringify(answer)
  }
  const [first, ...others] = cluster.machines
  for (const machine of others) machine.killProcess()
  const before = await use()
  await world.clock.advance(2000)
  for (const machine of others) machine.start()
  await world.clock.advance(millis)
  if (victim === 'controller') cluster.controller.killProcess()
  else first?.killProcess()
  return `${before}, ${await use()}`
}

test('alias/hsmlab survives the loss of its first HSM while the others are getting kmsuser', async (t) => {
  for (let millis = 40; millis < 260; millis += 9)
    t.is(await useAfterLoss('first HSM', millis), 'works, works', `${millis} ms`)
})

test('alias/hsmlab works without the controller after further HSMs have got kmsuser', async (t) => {
  for (const millis of [100, 200, 500, 3000]) {
    t.is(await useAfterLoss('controller', millis), 'works, works', `${millis} ms`)
  }
})
