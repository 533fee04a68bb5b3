import test from 'ava'
import { eventsOf } from '../audit/event-ledger.ts'
import { succeeds } from '../support/cluster.ts'
import { up } from '../support/instance.ts'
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

/** Release 1.0.0 has injected `aws-error` three times. It healed two of the faults, and stopped during the third. */
test.serial('a stored fault aws-error is shown as the equivalent fault aws', async (t) => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, '1.0.0-aws-error')
  const check = async (): Promise<void> => {
    const events = await eventsOf(t, home, '--all')
    t.deepEqual(
      events.filter(({ type }) => type === 'FaultInjected').map(({ text }) => text.split(',')[0]),
      [
        'fault f1: aws kms:* --error ThrottlingException --status 400 --rate 100%',
        'fault f2: aws ec2:DescribeVpcs --error Unavailable --status 503 --rate 40%',
        'fault f3: aws s3:* --error SlowDown --status 400 --rate 100%',
      ],
    )
    t.regex((await home.hsmlab('replay', '--at', 'operator:2')).text, /aws kms:\* --error ThrottlingException/)
    await succeeds(t, home, 'replay', '--verify')
    await succeeds(t, home, 'audit', 'verify')
  }
  await check()
  await up(t, home)
  await check()
})
