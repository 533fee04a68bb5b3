import test from 'ava'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { controlledBy } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

const STATUS = {} as InstanceStatus

test("clock shows the Region's time and the next scheduled task", async (t) => {
  const { data } = await controlledBy(t, STATUS)
  const { code, output } = await hsmlab(data, 'clock')
  t.is(code, 0)
  t.is(
    output,
    `The Region's time is 2027-01-01T12:00:00Z, 8 days 12 hours ahead of this machine's clock.
The next planned work is due at 2027-01-02T12:00:00Z.
`,
  )
  t.deepEqual((await hsmlab(data, 'clock --json')).json, {
    now: '2027-01-01T12:00:00.000Z',
    aheadMillis: 734_395_000,
    nextDue: '2027-01-02T12:00:00.000Z',
  })
})

test('clock forward lists the tasks that became due, with their dates', async (t) => {
  const { data, shown } = await controlledBy(t, STATUS)
  const { code, output } = await hsmlab(data, 'clock forward 90m')
  t.is(code, 0)
  t.regex(output, /^2027-01-02T12:00:00Z {2}backup-aaaaaaaaaaa was deleted permanently\.\nThe Region's time is/)
  t.like((await hsmlab(data, 'clock forward 12h --json')).json, {
    isComplete: true,
    work: [{ at: '2027-01-02T12:00:00.000Z', text: 'backup-aaaaaaaaaaa was deleted permanently.' }],
  })
  const long = await hsmlab(data, 'clock forward 2w')
  t.is(long.code, 1)
  t.regex(long.output, /Run it again to continue\.\n$/)
  t.deepEqual(
    shown.asked,
    [5_400_000, 43_200_000, 1_209_600_000].map((millis) => ({ millis, keepSessions: false })),
  )
})

for (const time of ['8', '0d', '-8d', 'tomorrow', '3651d', '1.5']) {
  test(`clock forward ${time} is refused`, async (t) => {
    const { data, shown } = await controlledBy(t, STATUS)
    const { code, errors } = await hsmlab(data, `clock forward ${time}`)
    t.is(code, 2)
    t.regex(errors, time.startsWith('-') ? /unknown option/ : /such as 90m, 12h, 8d or 2w; at most 3650d/)
    t.deepEqual(shown.asked, [])
  })
}
