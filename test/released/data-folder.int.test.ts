import { join } from 'node:path'
import test from 'ava'
import { succeeds } from '../support/cluster.ts'
import { makeHome, startInstance } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { hasAllData, opensWhole, USERS } from './data-folder-setup.ts'

/**
 * Each archive is a data folder that a release wrote on top of the previous release's folder. Every later release must open it and find all
 * its data.
 */

for (const release of Object.keys(USERS)) {
  test.serial(`the data folder of ${release} opens with all its data and history`, (t) => opensWhole(t, release, []))
}

test.serial('the saved state of 0.3.0 starts with all its data and history', async (t) => {
  const instance = await startInstance(t, {
    permanent: true,
    args: ['--from', join(root, 'test/released/0.3.0.hsmlab')],
  })
  await hasAllData(t, instance, '0.3.0')
  await succeeds(t, instance, 'replay', '--verify')
  await succeeds(t, instance, 'audit', 'verify')
})

test.serial('every record in the audit bundle of 0.3.0 verifies', async (t) => {
  const { bundle } = JSON.parse(read('test/released/0.3.0.json')) as { bundle: { file: string; key: string } }
  await succeeds(t, await makeHome(t), 'audit', 'check', join(root, 'test/released', bundle.file), '--key', bundle.key)
})
