import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import test from 'ava'
import { type ServiceModel, shapeOf } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import { root } from '../support/repository.ts'
import { differencesFrom, newProtocolsIn, readSdk, type SdkModel } from './models/sdk-differences.ts'

/** The clients that are development dependencies. The long test `newest-sdk` compares all services. */
const INSTALLED = ['CloudHSM V2', 'CloudTrail', 'CloudWatch', 'CloudWatch Logs', 'KMS', 'S3']

const sdk = await readSdk(INSTALLED, { folder: root })
const models = await awsModels()
const pairOf = (id: string): readonly [ServiceModel, SdkModel] =>
  [models.find(({ serviceId }) => serviceId === id), sdk.models[id]] as [ServiceModel, SdkModel]

const without = <Value>(all: Readonly<Record<string, Value>> = {}, name: string): Record<string, Value> =>
  Object.fromEntries(Object.entries(all).filter(([key]) => key !== name))

test('the API models lack nothing that the installed SDK has', (t) => {
  for (const id of INSTALLED) t.deepEqual(differencesFrom(...pairOf(id)), [], id)
  t.deepEqual(newProtocolsIn(sdk), [])
})

test('the comparison names each operation, member and enum value that is removed from the model of KMS', (t) => {
  const [ours, theirs] = pairOf('KMS')
  const differences = (changes: Partial<ServiceModel>) => differencesFrom({ ...ours, ...changes }, theirs)
  for (const name of Object.keys(theirs.operations)) {
    t.deepEqual(differences({ operations: without(ours.operations, name) }), [`new operation ${name}`])
  }
  for (const [name, { members = {}, enum: values = [], exception }] of Object.entries(theirs.shapes)) {
    if (exception === true || (values.length === 0 && Object.keys(members).length === 0)) continue
    const shape = shapeOf(ours, name)
    for (const member of Object.keys(members)) {
      const shapes = { ...ours.shapes, [name]: { ...shape, members: without(shape.members, member) } }
      t.deepEqual(differences({ shapes }), [`new member ${name}.${member}`])
    }
    for (const value of values) {
      const shapes = { ...ours.shapes, [name]: { ...shape, enum: values.filter((each) => each !== value) } }
      t.deepEqual(differences({ shapes }), [`new value ${name}=${value}`])
    }
  }
  // The SDK's model is parsed from its files, so check that the parser found every enumeration that our model has.
  const enumsOf = ({ shapes }: Pick<SdkModel, 'shapes'>) =>
    Object.keys(shapes)
      .filter((name) => shapes[name]?.enum)
      .toSorted()
  t.deepEqual(enumsOf(theirs), enumsOf(ours))
})

test('the comparison names a protocol that hsmlab does not accept', (t) => {
  const [ours, theirs] = pairOf('CloudHSM V2')
  t.deepEqual(differencesFrom(ours, { ...theirs, protocol: 'smithy.protocols#rpcv2Cbor' }), [])
  t.deepEqual(differencesFrom(ours, { ...theirs, protocol: 'smithy.protocols#rpcv2Json' }), [
    'new protocol smithy.protocols#rpcv2Json',
  ])
  t.deepEqual(newProtocolsIn({ ...sdk, protocols: [...sdk.protocols, 'FutureProtocol'] }), [
    'new protocol FutureProtocol',
  ])
})

test('the comparison fails with the cause when the newest SDK cannot be installed', async (t) => {
  const registry = createServer((_, response) => void response.writeHead(503).end())
  t.teardown(() => void registry.close())
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  const address = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_config_/i.test(name))
  const npm = { registry: address, '@aws-sdk:registry': address, noproxy: '127.0.0.1', fetch_retries: '0' }
  const env = Object.fromEntries([
    ...inherited,
    ...Object.entries(npm).map(([name, value]) => [`npm_config_${name}`, value]),
  ])
  await t.throwsAsync(readSdk(['KMS'], { env }), {
    message: /NOT compared.*Could not install the newest AWS SDK.*503/s,
  })
})
