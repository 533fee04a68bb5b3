import { join } from 'node:path'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import { privateHome } from '../own-program/private-home.ts'
import { succeeds } from '../support/cluster.ts'
import { bin, makeHome, startInstance, up } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { read, root } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'
import {
  isNeverAccused,
  opensWhole,
  pairsSign,
  SAVED_STATES,
  savedState,
  startsInFolder,
  startsWhole,
  unpacked,
  USERS,
} from './data-folder-setup.ts'

/**
 * Each archive is a data folder that a release wrote on top of the previous release's folder. Every later release must open it and find all
 * its data.
 */

for (const release of Object.keys(USERS)) {
  test.serial(`the data folder of ${release} opens with all its data and history`, (t) => opensWhole(t, release, []))
}

test.serial('a data folder of 0.6.0 in eu-west-1 starts there without --region, and its keys work', async (t) => {
  if (!hasTools(t, 'tar')) return
  const name = '0.6.0-eu-west-1'
  const stored = JSON.parse(read(`test/released/${name}.json`)) as Record<
    'region' | 'key' | 'blob' | 'plaintext',
    string
  >
  const home = await unpacked(t, name)
  const instance = { ...home, ...(await up(t, home)) }
  t.is(instance.env['AWS_DEFAULT_REGION'], stored.region)
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const kms = new KMS({ endpoint: new URL(instance.ready.endpoint).origin, region: stored.region, credentials })
  const { KeyId, Plaintext = [] } = await kms.decrypt({ CiphertextBlob: Buffer.from(stored.blob, 'base64') })
  t.deepEqual([KeyId, Buffer.from(Plaintext).toString()], [stored.key, stored.plaintext])
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs !== undefined) await pairsSign(t, instance, programs, name)
  await succeeds(t, instance, 'replay', '--verify')
  await succeeds(t, instance, 'audit', 'verify')
})

// evidence.long.ts does this with every folder and saved state.
test.serial('no reader reports damage in the newest data folder', async (t) => {
  if (hasTools(t, 'tar')) await isNeverAccused(t, await unpacked(t, Object.keys(USERS).at(-1) ?? ''))
})

// data-folder.long.ts does this with every saved state.
test.serial('the newest saved state starts in a permanent folder with all its data and history', (t) =>
  startsInFolder(t, SAVED_STATES.at(-1) ?? ''),
)

for (const release of SAVED_STATES) {
  const args = ['--from', savedState(release)]

  test.serial(
    `the saved state of ${release} starts in a temporary instance with all its data and history`,
    async (t) => {
      await startsWhole(t, await startInstance(t, { args }), release)
    },
  )

  test.serial(`every record in the audit bundle of ${release} verifies`, async (t) => {
    const { bundle } = JSON.parse(read(`test/released/${release}.json`)) as { bundle: { file: string; key: string } }
    await succeeds(
      t,
      await makeHome(t),
      'audit',
      'check',
      join(root, 'test/released', bundle.file),
      '--key',
      bundle.key,
    )
  })
}

test.serial('the command of hsmlab run finds a key of 0.4.0 and its uses in the saved state', async (t) => {
  const { hsmlab } = await privateHome(t)
  const command = [process.execPath, bin('hsmlab'), 'audit', 'key', 'released-4-ec']
  const { status, text } = await hsmlab('run', '--from', savedState('0.4.0'), '--', ...command)
  t.is(status, 0, text)
  t.regex(text, /user1 +pkcs11-tool +sign +1 +2026-12-29 07:33:17 /)
})
