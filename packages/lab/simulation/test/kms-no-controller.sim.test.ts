import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { hsmsOf } from '@hsmlab/domain/cluster'
import { buildCluster } from '../src/cluster/build-cluster.ts'
import { drive, pass } from '../src/cluster/drive.ts'
import { CONTROL_ZONE, ZONES } from '../src/cluster/places.ts'
import { newWorld } from '../src/cluster/world.ts'
import { ground } from '../src/ground.ts'
import { newKmsMachine } from '../src/kms/kms-machine.ts'

const startKms = async () => {
  const world = newWorld(ground, 'no-controller', 'stand-in')
  const options = { syncPeriodMillis: 500, waivedFor: [], hasSecondProxy: false, snapshots: true }
  const { cluster, image } = await drive(world, buildCluster(world, options))
  const { trustAnchor, controllerKeys } = image().trust
  const kms = await newKmsMachine(cluster, { trustAnchor, controllerKey: controllerKeys.signing.publicKey })
  const restart = async (): Promise<void> => {
    kms.killProcess()
    kms.start()
    await pass(world, 60_000, kms.isOpen)
  }
  const call = async (operation: string, input: Readonly<Record<string, unknown>>) =>
    (await drive(world, kms.call(operation, input))) ?? E.left({ code: 'not running' })
  const codeOf = (outcome: Awaited<ReturnType<typeof call>>): string => (E.isLeft(outcome) ? outcome.left.code : 'ok')
  const inStore = async (operation: string, input = {}): Promise<string> => {
    const [CustomKeyStoreId] = /cks-\w+/.exec(JSON.stringify(await call('DescribeCustomKeyStores', {}))) ?? []
    return codeOf(await call(operation, { ...input, CustomKeyStoreId }))
  }
  const createKey = () => inStore('CreateKey', { Origin: 'AWS_CLOUDHSM' })
  const encrypt = async () => codeOf(await call('Encrypt', { KeyId: 'alias/hsmlab', Plaintext: new Uint8Array(1) }))
  await restart()
  return { ...cluster, restart, inStore, createKey, encrypt }
}

test('without the controller, a key store recovers from a restart and from a failed login of kmsuser', async (t) => {
  const { world, controller, machines, restart, createKey, encrypt } = await startKms()
  t.is(await encrypt(), 'ok')
  controller.killProcess()
  await restart()
  t.deepEqual([await createKey(), await encrypt()], ['ok', 'ok'])

  for (const machine of machines) machine.killProcess()
  await restart()
  t.is(await createKey(), 'KMSInvalidStateException')
  for (const machine of machines) machine.start()
  t.deepEqual([await encrypt(), await createKey()], ['ok', 'ok'])

  for (const machine of machines.slice(1)) machine.killProcess()
  await world.clock.advance(2000)
  t.deepEqual([await encrypt(), await createKey()], ['ok', 'CloudHsmClusterInvalidConfigurationException'])
})

test('CreateKey works after a restart while a controller that is cut off lists all HSMs as degraded', async (t) => {
  const { world, controller, restart, createKey, encrypt } = await startKms()
  t.is(await encrypt(), 'ok')
  for (const zone of ZONES) world.bus.network.cut(CONTROL_ZONE, zone)
  t.true(await pass(world, 60_000, () => hsmsOf(controller.cluster()!).every(({ state }) => state === 'DEGRADED')))
  await restart()
  t.is(await createKey(), 'ok')
})

test('HSMs that missed the set-up of the ready-made key store get kmsuser without the controller', async (t) => {
  const { world, controller, machines, restart, createKey, encrypt } = await startKms()
  for (const machine of machines.slice(1)) machine.killProcess()
  t.is(await encrypt(), 'ok')
  controller.killProcess()
  await restart()
  for (const machine of machines) machine.start()
  await world.clock.advance(3000)
  t.is(await createKey(), 'ok')
})

test('a key store that is disconnected without the controller stays unusable after a restart', async (t) => {
  const { controller, restart, inStore, createKey, encrypt } = await startKms()
  t.is(await encrypt(), 'ok')
  controller.killProcess()
  t.is(await inStore('DisconnectCustomKeyStore'), 'ok')
  await restart()
  t.deepEqual([await encrypt(), await createKey()], ['KMSInvalidStateException', 'CustomKeyStoreInvalidStateException'])
})
