import test from 'ava'
import { eventsOf } from '../audit/event-ledger.ts'
import { hasTools } from '../support/tools.ts'
import { unpacked, USERS } from './data-folder-setup.ts'

type Verified = Readonly<{ logs: ReadonlyArray<Readonly<{ log: string; records: number }>> }>

for (const release of Object.keys(USERS)) {
  test.serial(`events lists every record in the folder of ${release}`, async (t) => {
    if (!hasTools(t, 'tar')) return
    const home = await unpacked(t, release)
    const events = await eventsOf(t, home, '--all')
    for (const { log, records } of (await home.asked<Verified>('replay', '--verify')).logs)
      t.is(events.filter((each) => each.log === log).length, records, log)
    t.true(events.some(({ text }) => text.includes('"gone" deleted')))
  })
}
