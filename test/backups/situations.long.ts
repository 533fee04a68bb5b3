import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { outputOf } from '../client/guide-setup.ts'
import { ADMIN, bin, type Instance, startInstance, up } from '../support/instance.ts'
import { launch } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { commandsOn } from './commands.ts'

const untilTrue = (holds: () => Promise<boolean>) => until(holds, Boolean)

type Commands = ReturnType<typeof commandsOn>

const hsmsOf = async (instance: Instance) => (await instance.status()).clusters[0]?.hsms ?? []

/** Returns a check that a ciphertext of `alias/hsmlab` still decrypts. */
const encrypt = async ({ kms }: Commands) => {
  const { CiphertextBlob } = await kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('old') })
  return async () => Buffer.from((await kms.decrypt({ CiphertextBlob })).Plaintext ?? []).toString() === 'old'
}

const keepHsms = async (instance: Instance, { hsm, clusterIds }: Commands, count: number) => {
  const [ClusterId] = await clusterIds()
  for (const { hsmId: HsmId } of (await hsmsOf(instance)).slice(count)) await hsm.deleteHsm({ ClusterId, HsmId })
  await untilTrue(async () => (await hsmsOf(instance)).length === count)
}

for (const args of [['--strict'], ['--time-scale', 'real'], ['--mode', 'NON_FIPS']]) {
  test.serial(`both restores work with ${args.join(' ')}`, async (t) => {
    const commands = commandsOn(t, await startInstance(t, { args }))
    const { cli, succeeds } = commands
    const decrypts = await encrypt(commands)
    const pairs = [
      'rsa --modulus-size-bits 2048 --public-exponent 65537',
      'ec --curve secp256k1',
      `ec --curve ${args.includes('NON_FIPS') ? 'ed25519' : 'secp384r1'}`,
    ]
    for (const [n, pair] of pairs.entries())
      await cli(
        `key generate-asymmetric-pair ${pair} --public-label public${n} --private-label private${n} --private-attributes extractable=false`,
      )
    await succeeds('create')
    const before = await cli('key list --verbose')
    for (const n of pairs.keys()) {
      for (const half of ['public', 'private']) await cli(`key delete --filter attr.label=${half}${n}`)
      await succeeds(`restore latest --key private${n}`)
    }
    t.is(await cli('key list --verbose'), before)
    await succeeds('restore latest --replace --yes')
    t.is(await cli('key list --verbose'), before)
    t.true(await decrypts())
  })
}

test.serial('a cluster of four HSMs is replaced within the quota, and one of six is refused', async (t) => {
  const instance = await startInstance(t, { args: ['--hsms', '6'] })
  const commands = commandsOn(t, instance)
  const decrypts = await encrypt(commands)
  await commands.succeeds('create')
  await commands.isRefused('restore latest --replace --yes', /quota of 6 HSMs leaves 0 .* --hsm-quota 8/)
  await keepHsms(instance, commands, 4)
  const zones = async () => (await hsmsOf(instance)).map(({ availabilityZone }) => availabilityZone).toSorted()
  const before = await zones()
  await commands.succeeds('restore latest --replace --yes')
  t.deepEqual([await zones(), (await commands.clusterIds()).length, await decrypts()], [before, 1, true])
})

for (const [state, count] of [
  ['has one HSM', 1],
  ['has no HSM', 0],
  ['is deleted', -1],
] as const) {
  test.serial(`the key store follows a replacement if the original ${state}`, async (t) => {
    const instance = await startInstance(t)
    const commands = commandsOn(t, instance)
    const [[ClusterId], decrypts] = [await commands.clusterIds(), await encrypt(commands)]
    const id = await commands.succeeds('create')
    await commands.generate('later')
    await keepHsms(instance, commands, Math.max(count, 0))
    if (count < 0) await commands.hsm.deleteCluster({ ClusterId })
    t.regex(await commands.succeeds(`restore ${id} --replace --yes`), /Would be lost\n.*"later"[^]*The way back/)
    t.deepEqual([(await commands.clusterIds()).length, await decrypts()], [1, true])
  })
}

test.serial(
  'clients without settings follow the replacement, although another cluster is then the oldest',
  async (t) => {
    const instance = await startInstance(t, { args: ['--strict', '--hsm-quota', '7'] })
    const { cli, succeeds, isRefused, generate, clusterIds, hsm } = commandsOn(t, instance)
    const { HsmType, Mode, SubnetMapping = {} } = (await hsm.describeClusters({})).Clusters![0]!
    const SourceBackupId = await succeeds('create')
    const { Cluster } = await hsm.createCluster({
      HsmType,
      Mode,
      SourceBackupId,
      SubnetIds: Object.values(SubnetMapping),
    })
    await untilTrue(async () => (await instance.status()).clusters[1]?.state === 'ACTIVE')
    await generate('mine')
    await isRefused('create', /--cluster/)
    await isRefused('restore latest --replace --yes', /several clusters/)
    await succeeds(`restore ${await succeeds(`create --cluster ${(await clusterIds())[0]}`)} --replace --yes`)
    t.is((await clusterIds())[0], Cluster?.ClusterId as never)
    t.regex(await cli('key list --filter attr.label=mine'), /"total_key_count": 1/)
  },
)

test.serial(
  'a backup during a partition warns of the key that it lacks, and a dead zone stops a restore',
  async (t) => {
    const instance = await startInstance(t)
    const { backup, cli, generate, isRefused, succeeds } = commandsOn(t, instance)
    t.is((await backup('create')).stderr, '')
    await instance.hsmlab('chaos', 'kill-az', 'us-east-1c')
    await generate('new')
    const { status, stdout, stderr } = await backup('create')
    t.is(status, 0)
    t.regex(stdout.toString(), /^backup-\w+\n$/)
    t.regex(stderr, /The HSMs disagree/)
    await isRefused('restore latest --replace --yes', /does not answer/)
    await generate('lost')
    await instance.hsmlab('chaos', 'heal')
    await untilTrue(async () => (await backup('create')).stderr === '')
    await cli('key delete --filter attr.label=lost')
    await instance.hsmlab('chaos', 'kill-az', 'us-east-1a')
    await isRefused('restore latest --key lost', /does not answer/)
    await instance.hsmlab('chaos', 'heal')
    t.regex(await succeeds('restore latest --key lost'), /"lost" .* is back/)
    await cli('key set-attribute --filter attr.label=lost --name label --value found')
    t.regex(await succeeds('restore latest --key lost'), /Its label is now "found"/)
  },
)

test.serial(
  'a key returns from a backup whose HSM has lost its log, and a stopped folder shows damaged backups',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const { cli, backup, succeeds, isRefused, generate } = commandsOn(t, instance)
    await generate('kept')
    const { backupId, hsmId } = JSON.parse(await succeeds('create --json')) as Record<'backupId' | 'hsmId', string>
    await cli('key delete --filter attr.label=kept')
    await instance.hsmlab('chaos', 'lose-storage', hsmId, '--yes')
    await untilTrue(
      async () => (await hsmsOf(instance)).filter((hsm) => hsm.hsmId !== hsmId && hsm.state === 'ACTIVE').length === 3,
    )
    const shown = await backup(`show ${backupId}`)
    t.like([shown.status, /Could not be checked/.test(shown.text)], [1, true], shown.text)
    await succeeds(`restore ${backupId} --key kept --yes`, { CLOUDHSM_ROLE: ADMIN.role, CLOUDHSM_PIN: ADMIN.pin })
    t.regex(await cli('key list --filter attr.label=kept'), /"total_key_count": 1/)

    await instance.stop()
    t.regex(await succeeds(`show ${backupId}`), /are the same/)
    await rm(join(instance.data, 'controller/backups/log'), { recursive: true })
    t.regex(await succeeds('list'), new RegExp(`${backupId} .* DAMAGED`))
    await up(t, instance)
    await isRefused(`restore ${backupId} --replace --yes`, /damaged or missing/)
  },
)

test.serial('a key that is generated while the question waits is named, and the question is repeated', async (t) => {
  const script = requireTool(t, 'script')
  if (script === undefined) return
  const instance = await startInstance(t)
  const { succeeds, generate } = commandsOn(t, instance)
  await generate('kept')
  const command = `${process.execPath} ${bin('hsmlab')} backup restore ${await succeeds('create')} --replace`
  const child = launch(script, ['-qefc', command, '/dev/null'], { env: instance.env })
  const prints = outputOf(t, child)
  await prints(/\[y\/N\]/)
  await generate('meanwhile')
  child.stdin.write('y\r')
  await prints(/has changed since[^]*"meanwhile"[^]*\[y\/N\]/)
  child.stdin.write('y\r')
  await prints(/The way back/)

  t.notRegex((await instance.hsmlab('audit', 'key', 'kept')).text, /, on no HSM$/m)
  t.regex((await instance.hsmlab('audit', 'key', 'kept', '--all')).text, /, on no HSM$/m)
})
