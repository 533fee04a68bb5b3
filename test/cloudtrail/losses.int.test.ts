import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { alterRecord } from '../event-log/damage-oracle.ts'
import { until } from '../support/until.ts'
import { makeHome, startInstance, up } from '../support/instance.ts'
import { callJson } from './calls.ts'
import { damageTests, remove, shareIntact } from './losses-setup.ts'

const intact = shareIntact(test)

damageTests(test, intact, [
  ['is removed', remove, /has lost records of calls before 20\S+ \(at least \d+ batches\)\.\n.*There is no log/],
  ['has a flipped bit', (folder) => alterRecord(folder), /has lost records of calls .*\n.*\n.*kept in/],
])

test.serial('a second loss does not hide the first', async (t) => {
  const home = await makeHome(t)
  await cp((await intact()).data, home.data, { recursive: true })
  t.is((await home.hsmlab('audit', 'verify')).status, 0)
  for (const count of [1, 2]) {
    await remove(join(home.data, 'cloudtrail-events'))
    await (await up(t, home, '--empty')).stop()
    const report = await home.asked<Record<string, { losses: unknown[] }>>('audit', 'verify')
    t.is(report['cloudtrail-events']?.losses.length, count)
  }
})

test.serial("audit verify reports a service's log whose folder is missing", async (t) => {
  const home = await makeHome(t)
  await cp((await intact()).data, home.data, { recursive: true })
  await remove(join(home.data, 'kms'))
  const { status, text } = await home.hsmlab('audit', 'verify')
  t.is(status, 4)
  t.regex(text, /^kms {2}NOT INTACT\n {2}There is no log of kms here/m)
})

test('the audit records of a deleted HSM are reported as lost when the audit log is removed', async (t) => {
  const home = await startInstance(t, { permanent: true })
  const [cluster] = (await home.status()).clusters
  const HsmId = cluster?.hsms[0]?.hsmId
  await callJson(home.ready.endpoint, 'cloudhsm', 'DeleteHsm', { ClusterId: cluster?.clusterId, HsmId })
  await until(home.status, ({ clusters }) => clusters[0]?.hsms.length === 2)
  await home.stop()
  await remove(join(home.data, 'audit'))
  await up(t, home)
  t.regex((await home.hsmlab('status')).text, /The audit log was damaged and rebuilt at /)
  const { status, text } = await home.hsmlab('audit', 'verify')
  t.is(status, 4, text)
  t.regex(text, new RegExp(`Audit records lost in a damaged log: records 0x0 to 0x\\w+ of ${HsmId}`))
})
