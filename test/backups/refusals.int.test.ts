import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { commandsOn, USER1_VARIABLES } from './commands.ts'

test.serial('a restore names the cause and the fix before it changes anything', async (t) => {
  const instance = await startInstance(t)
  const { cli, succeeds, isRefused, generate, hsm } = commandsOn(t, instance)
  for (const name of ['bob', 'carol'])
    await cli(`user create --username ${name} --role crypto-user --password password2`)
  await generate('twice')
  await generate('twice')
  await generate('shared', ' --share-crypto-users bob carol')
  const [id, expired] = [await succeeds('create'), await succeeds('create')]
  await hsm.deleteBackup({ BackupId: expired })
  await cli('key delete --filter attr.label=shared')
  await cli('user delete --username carol --role crypto-user')
  await cli('user change-password --username user1 --role crypto-user --password password3')

  await isRefused('restore backup-abcdefghijk --replace', /no backup .* hsmlab backup list/)
  await isRefused(`restore ${expired} --replace`, /has expired[^]*restore-backup/)
  await isRefused('restore latest --key twice', /2 keys .*\n {2}0x.*\n {2}0x/)
  await isRefused('restore latest --key shared', /owner user1/, { ...USER1_VARIABLES, CLOUDHSM_PIN: 'bob:password2' })
  await isRefused('restore latest --key shared', /has changed since .*DESTINATION_CLOUDHSM_PIN/)
  await isRefused('restore latest --replace', /Add --yes/)

  const restored = await succeeds(`restore ${id} --key shared`, {
    ...USER1_VARIABLES,
    DESTINATION_CLOUDHSM_PIN: 'user1:password3',
  })
  t.regex(restored, /shared with bob again\.\n.*deleted user carol did not return/)
  t.regex(
    await cli('key list --filter attr.label=shared', { role: 'crypto-user', pin: 'bob:password2' }),
    /"total_key_count": 1/,
  )
})
