import { once } from 'node:events'
import { createInterface } from 'node:readline'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, startInstance } from '../support/instance.ts'
import { killGroup, launch } from '../support/run.ts'
import { until } from '../support/until.ts'
import { commandsOn, USER1_VARIABLES } from './commands.ts'

/** Programs go on after a restore was killed. No later command may lose their keys without naming them. */

const Plaintext = Uint8Array.of(1, 2, 3)

/** Kills a replacement when the `nth` call of `action` has taken effect, and its response hangs. */
const crashed = async (t: ExecutionContext, action: string, nth: string) => {
  const instance = await startInstance(t)
  const commands = commandsOn(t, instance)
  await commands.kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext })
  const [other, backupId] = [await commands.succeeds('create'), await commands.succeeds('create')]
  const store = async () => (await commands.kms.describeCustomKeyStores({})).CustomKeyStores![0]!
  const { CustomKeyStoreId } = await store()
  const laterArn = (await commands.kms.createKey({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })).KeyMetadata?.Arn
  await instance.hsmlab('chaos', 'aws', action, '--nth', nth, '--hang', '--after')
  const args = [bin('hsmlab'), 'backup', 'restore', backupId, '--replace', '--yes']
  const child = launch(NODE, args, { env: { ...instance.env, ...USER1_VARIABLES } })
  t.teardown(() => killGroup(child))
  for await (const line of createInterface(child.stdout)) if (line.startsWith('UpdateCustomKeyStore')) break
  await until(store, ({ ConnectionState }) => ConnectionState === 'CONNECTED')
  const tags = async () => JSON.stringify((await commands.hsm.describeClusters({})).Clusters)
  await until(tags, (text) => text.includes('hsmlab:final') === action.endsWith('TagResource'))
  child.kill('SIGKILL')
  await once(child, 'exit')
  await instance.hsmlab('chaos', 'heal')
  return { ...commands, instance, other, backupId, CustomKeyStoreId, laterArn }
}

test.serial(
  'a clone in which KMS has created a key is never removed, and the same command finishes with it',
  async (t) => {
    const { kms, instance, laterArn, succeeds, isRefused, clusterIds, other, backupId, CustomKeyStoreId } =
      await crashed(t, 'kms:ConnectCustomKeyStore', '1')
    t.regex((await instance.hsmlab('status')).text, new RegExp(`unfinished restore of ${backupId}`))
    const { KeyId = '' } = (await kms.createKey({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })).KeyMetadata!
    const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext })
    await isRefused(
      `restore ${other} --key none`,
      new RegExp(`keys of its own: .*${KeyId}[^]*restore ${backupId} --replace[^]*has no key`),
    )
    const { kmsKeysStopping } = JSON.parse(await succeeds(`show ${backupId} --json`)) as Record<string, unknown>
    t.like(kmsKeysStopping, [{ arn: laterArn }])
    await isRefused(`restore ${backupId} --replace`, /Nothing was changed/)
    t.is((await clusterIds()).length, 2)
    await succeeds(`restore ${backupId} --replace --yes`)
    t.is((await clusterIds()).length, 1)
    t.deepEqual((await kms.decrypt({ CiphertextBlob })).Plaintext, Plaintext)
    t.notRegex((await instance.hsmlab('status')).text, /unfinished/)

    const newest = await succeeds('create')
    t.regex(await succeeds(`restore ${newest} --key ${KeyId}`), /already/)
  },
)

test.serial(
  'past the point of no return, only the same command goes on, and it names the keys that are lost',
  async (t) => {
    const { backup, generate, succeeds, isRefused, clusterIds, other, backupId } = await crashed(
      t,
      'cloudhsm:TagResource',
      '2',
    )
    const [originalId] = await clusterIds()
    await generate('later')
    await isRefused(`restore ${other} --replace --yes`, new RegExp(`To finish it: .* ${backupId} --replace`))
    t.regex((await backup(`restore ${backupId} --replace`)).text, /Would be lost\n[^]*"later"[^]*Add --yes/)
    t.is((await clusterIds()).length, 2)
    await succeeds(`restore ${backupId} --replace --yes`)
    await isRefused(`restore ${other} --replace --cluster ${originalId}`, new RegExp(`${originalId} is deleted`))
  },
)
