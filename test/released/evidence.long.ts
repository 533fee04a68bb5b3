import test from 'ava'
import { makeHome } from '../support/instance.ts'
import { hasTools } from '../support/tools.ts'
import { isNeverAccused, SAVED_STATES, savedState, unpacked, USERS } from './data-folder-setup.ts'

for (const release of [...Object.keys(USERS), '0.6.0-eu-west-1']) {
  test.serial(`no reader reports damage in the data folder of ${release}`, async (t) => {
    if (hasTools(t, 'tar')) await isNeverAccused(t, await unpacked(t, release))
  })
}

for (const release of SAVED_STATES) {
  test.serial(`no reader reports damage in the saved state of ${release}`, async (t) =>
    isNeverAccused(t, await makeHome(t), savedState(release)),
  )
}
