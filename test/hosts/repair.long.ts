import { join } from 'node:path'
import test from 'ava'
import { harmLevelLog } from '@hsmlab/adapter-leveldb'
import { succeeds } from '../support/cluster.ts'
import { startOverNats } from '../support/nats.ts'
import { makeHome } from '../support/instance.ts'
import { until } from '../support/until.ts'

test("a controller on another host is repaired with the region's folder, and the operator's folder repairs neither", async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const hosts = { controller: await makeHome(t), region: await makeHome(t) }
  const { controller, region } = hosts
  for (const [service, host] of Object.entries(hosts)) {
    t.teardown(async () => void (await host.hsmlab('down')))
    const token = (await instance.hsmlab('invite', service)).stdout.toString()
    await succeeds(t, host, 'join', token, '--port', '0', '--detach')
  }
  // Adds a record to the newest file of the controller's log.
  await succeeds(t, instance, 'clock', 'forward', '1m', '--yes')
  for (const host of [controller, region]) await succeeds(t, host, 'down')
  await harmLevelLog(join(controller.data, 'controller'), { type: 'flip-bit' })

  t.like(await controller.asked('repair', '--yes'), { error: { code: 'KeptElsewhere' } })
  t.regex((await region.hsmlab('repair', '--yes')).text, /^No log is damaged/)
  const { text } = await controller.hsmlab('repair', 'controller', '--yes', '--region-data', region.data)
  t.regex(text, /^Repaired controller\.[^]*Start again with: hsmlab join --data /)
  for (const host of [controller, region]) await succeeds(t, host, 'join', '--port', '0', '--detach')
  const status = await until(instance.status, ({ logRepairs }) => logRepairs !== undefined)
  t.like(status, { logRepairs: [{ log: 'controller' }], logProblems: undefined })
  t.like(await instance.asked('repair', '--yes', '--stop'), { error: { code: 'KeptElsewhere' } })
})
