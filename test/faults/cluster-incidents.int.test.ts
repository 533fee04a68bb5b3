import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { shareOverNats, startOverNats } from '../support/nats.ts'
import { sharedOwner, shareInstance } from '../support/shared-instance.ts'
import { failsCallsDuringBackup, missesUsersWhileJoining, replacesHsms, staysInitialized } from './cluster-incidents.ts'

const INCIDENTS = {
  'replace-hsm gives the zone a new HSM at a new address, also in a cluster of one HSM': replacesHsms,
  'backup takes a backup, and fails some calls of every client until it is healed': failsCallsDuringBackup,
  'a user who is created during slow-join is inconsistent until the command is repeated': missesUsersWhileJoining,
  'slow-activation keeps an activated cluster INITIALIZED, so that CreateHsm fails': staysInitialized,
}

const [embedded, overNats] = [shareInstance(test), shareOverNats(sharedOwner(test))]

for (const [title, check] of Object.entries(INCIDENTS)) {
  // This check leaves only one HSM.
  const needsOwn = check === replacesHsms
  test.serial(title, async (t) => check(t, await (needsOwn ? startInstance(t) : embedded())))
  test.serial(`over NATS, ${title}`, async (t) => {
    const instance = await (needsOwn ? startOverNats : overNats)(t)
    if (instance !== undefined) await check(t, instance)
  })
}
