import { writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { withAwsCli } from '../aws-api/with-aws-cli.ts'
import { makeClone, onBoth } from '../clusters/clones-setup.ts'
import {
  ADMIN,
  type Arguments,
  type CliLogin,
  dataOf,
  type Home,
  makeHome,
  startInstance,
  up,
  USER1,
} from '../support/instance.ts'
import { until } from '../support/until.ts'

/** Starts an instance whose bundle has `scaled` in the place of `constant`, so that a few keys stand for millions. */
const startScaled = async (t: ExecutionContext, constant: string, scaled: string, args: Arguments = []) => {
  const patch = (await makeHome(t)).file('scale.cjs')
  const source = `source.replace(${JSON.stringify(constant)}, ${JSON.stringify(scaled)})`
  await writeFile(
    patch,
    `process.env.NODE_DISABLE_COMPILE_CACHE = '1'
    const vm = require('node:vm')
    vm.Script = class extends vm.Script { constructor(source, options) { super(${source}, options) } }`,
  )
  return startInstance(t, { permanent: true, args, enter: (node, rest) => [node, ['--require', patch, ...rest]] })
}

const cliOf =
  (t: ExecutionContext, { cloudhsmCli }: Home) =>
  async <A>(as: CliLogin, line: string, code = 0): Promise<A> => {
    const result = await cloudhsmCli(as, ...line.split(' '))
    t.is(result.status, code, `${line}: ${result.text}`)
    return dataOf<A>(result)
  }

const generate = (label: string): string =>
  `key generate-symmetric generic-secret --label ${label} --key-length-bytes 32`

type Listed = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ attributes: unknown }>> }>
/** The attributes include the key's check value. */
const keysOf = async (cli: ReturnType<typeof cliOf>): Promise<ReadonlyArray<unknown>> =>
  (await cli<Listed>(USER1, 'key list --verbose')).matched_keys.map(({ attributes }) => attributes)

test('the only HSM runs out of handles after a warning, and the hinted replacement keeps its keys', async (t) => {
  const args = ['--hsms', '1', '--no-key-availability-check']
  const instance = await startScaled(t, 'reservedUpTo:1,', 'reservedUpTo:2**24-2,', args)
  const cli = cliOf(t, instance)
  t.like((await instance.status()).warnings, [{ kind: 'key-handles' }])
  for (const label of ['first', 'last']) await cli(USER1, generate(label))
  const { text } = await instance.cloudhsmCli(USER1, ...generate('more').split(' '))
  const [hint = '', command = ''] = /hsmlab (chaos replace-hsm hsm-\w+)/.exec(text) ?? []
  t.regex(text, /has used all of its 16\.7 million key handles/)
  const keys = await keysOf(cli)
  t.is(keys.length, 2)

  // The successor must start without the patch.
  await instance.stop()
  await up(t, instance, ...args)
  const status = await instance.hsmlab('status')
  t.deepEqual([status.status, status.text.includes(hint)], [0, true], status.text)
  t.is((await instance.hsmlab(...command.split(' '))).status, 0)
  const { warnings } = await until(instance.status, ({ clusters }) => clusters[0]?.hsms.length === 1)
  t.is(warnings, undefined)
  t.deepEqual(await keysOf(cli), keys)
  await cli(USER1, generate('more'))
})

test('deleted keys end the backups, and a cluster from the oldest backup takes over the keys', async (t) => {
  const instance = withAwsCli(t, await startScaled(t, 'BACKUP_SIZE_MAX=134217728', 'BACKUP_SIZE_MAX=10000'))
  if (instance === undefined) return
  const cli = cliOf(t, instance)
  const { Backups } = await instance.aws<{ Backups: Array<{ BackupId: string }> }>(
    'describe-backups',
    '--sort-ascending',
  )
  await cli(USER1, generate('kept'))
  const keys = await keysOf(cli)
  const deleteOne = async (): Promise<void> => {
    await cli(USER1, generate('brief'))
    await cli(USER1, 'key delete --filter attr.label=brief')
  }
  t.is((await instance.status()).warnings, undefined)
  let backup
  do {
    for (let count = 0; count < 10; count += 1) await deleteOne()
    backup = await instance.hsmlab('backup', 'create')
  } while (backup.status === 0)
  t.regex(backup.text, /no room for the records of \d+ deleted keys\. Create a cluster from an old backup/)
  t.regex((await instance.hsmlab('status')).text, /^Warning: A backup has no room.*#leave-deleted-keys-behind$/ms)

  const [source, clone] = await makeClone(instance, undefined, Backups[0]?.BackupId)
  // The oldest backup is older than this user.
  await cli(ADMIN, `user create --username user1 --role crypto-user --password password1 --cluster-id ${clone}`)
  await cli(
    onBoth(USER1),
    `key replicate --filter attr.label=kept --source-cluster-id ${source} --destination-cluster-id ${clone}`,
  )
  await instance.configure('configure-cli', 'remove-cluster', '--cluster-id', source)
  t.deepEqual(await keysOf(cli), keys)
  t.is((await instance.hsmlab('backup', 'create', '--cluster', clone)).status, 0)
  t.deepEqual(
    (await instance.status()).warnings?.map(({ subject }) => subject),
    [source],
  )
})
