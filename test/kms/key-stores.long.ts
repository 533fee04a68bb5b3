import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as kms from '@aws-sdk/client-kms'
import { harmLevelLog } from '@hsmlab/adapter-leveldb'
import test from 'ava'
import { withControl } from '@hsmlab/adapter-node/local'
import type { Fault } from '@hsmlab/operator-api'
import { must } from '../reset/scene.ts'
import { until } from '../support/until.ts'
import { start } from './key-stores-setup.ts'

test('replay shows the history of KMS keys, and audit verify reports a damaged KMS log', async (t) => {
  const lab = await start(t)
  const { client, home } = lab
  const { KeyMetadata } = await client.send(new kms.CreateKeyCommand({ Description: 'orders' }))
  const arn = KeyMetadata?.Arn ?? ''
  const before = new Date().toISOString()
  await client.send(new kms.CreateAliasCommand({ AliasName: 'alias/orders', TargetKeyId: arn }))
  await client.send(new kms.DisableKeyCommand({ KeyId: arn }))
  type Keys = Readonly<{ kms: Readonly<{ keys: ReadonlyArray<Readonly<Record<string, unknown>>> }> }>
  const [now] = (await home.asked<Keys>('replay')).kms.keys
  t.like(now, { arn, state: 'Disabled', aliases: ['alias/orders'] })
  const [then] = (await home.asked<Keys>('replay', '--at', before)).kms.keys
  t.like(then, { arn, state: 'Enabled', aliases: [] })
  t.is((await home.hsmlab('replay', '--verify')).status, 0)
  await lab.running.stop()
  const { life } = await home.asked<Readonly<{ life: ReadonlyArray<Readonly<{ what: string }>> }>>(
    'replay',
    '--key',
    'alias/orders',
  )
  t.deepEqual(
    life.map(({ what }) => what),
    ['KeyCreated', 'AliasPointed', 'KeyDisabled'],
  )
  t.is((await home.hsmlab('replay', '--verify')).status, 0)
  t.regex((await home.hsmlab('audit', 'verify')).text, /^kms {2}\d+ records: complete and unaltered$/m)
  await harmLevelLog(join(home.data, 'kms'), { type: 'flip-bit' })
  const { status, text: found } = await home.hsmlab('audit', 'verify')
  t.is(status, 4)
  t.regex(found, /^kms {2}NOT INTACT$/m)
})

test('CreateKey is refused in the same way from the moment that two zones are lost, until one is back', async (t) => {
  const { client, home } = await start(t)
  const { CustomKeyStoreId } =
    (await client.send(new kms.DescribeKeyCommand({ KeyId: 'alias/hsmlab' }))).KeyMetadata ?? {}
  const create = () =>
    client.send(new kms.CreateKeyCommand({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })).then(
      () => 'created',
      ({ name }: Error) => name,
    )
  for (const fault of ['kill-az', 'pause-az'] as const) {
    for (const zone of ['us-east-1b', 'us-east-1c'])
      await must(withControl(home.data, ({ call }) => call('chaosInject', { fault: { fault, zone } as Fault })))
    const results = await Promise.all([0, 300, 700, 1500, 3000, 5000].map((millis) => sleep(millis).then(create)))
    t.deepEqual([...new Set(results)], ['CloudHsmClusterInvalidConfigurationException'], fault)
    await home.hsmlab('chaos', 'heal')
    await until(create, (result) => result === 'created')
  }
})
