import test from 'ava'
import { overNats, startNats } from '../support/nats.ts'
import { opensWhole, SAVED_STATES, startsInFolder, USERS } from './data-folder-setup.ts'

for (const release of Object.keys(USERS)) {
  test.serial(`the data folder of ${release} opens in processes over NATS`, async (t) => {
    const server = await startNats(t)
    if (server !== undefined) await opensWhole(t, release, overNats(server))
  })
}

for (const release of SAVED_STATES) {
  test.serial(`the saved state of ${release} starts in a permanent folder with all its data and history`, (t) =>
    startsInFolder(t, release),
  )
}
