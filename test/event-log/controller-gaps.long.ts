import { join } from 'node:path'
import test from 'ava'
import { makeHome, up } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { until } from '../support/until.ts'
import { servesOrExplains, withoutRecord } from './controller-gaps.ts'
import { payloadText, valuesOf } from './damage-oracle.ts'

test('after the loss of any controller record, the cluster is usable or status reports the gap', async (t) => {
  t.timeout(3_600_000)
  const template = await makeHome(t)
  const running = await up(t, template)
  const { clusterId: ClusterId, hsms } = (await template.status()).clusters[0]!
  const { hsmId: HsmId, availabilityZone: AvailabilityZone } = hsms.at(-1)!
  const settled = (count: number) =>
    until(template.status, ({ clusters: [cluster] }) => cluster?.state === 'ACTIVE' && cluster.hsms.length === count)
  const cloudhsm = async (operation: string, input: object): Promise<void> => {
    const target = { 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': `BaldrApiService.${operation}` }
    const request = { method: 'POST', path: '/', headers: { ...signedFor('cloudhsm'), ...target } }
    const { status, body } = await sendRaw(running.ready.endpoint, { ...request, body: JSON.stringify(input) })
    t.is(status, 200, body)
  }
  await cloudhsm('DeleteHsm', { ClusterId, HsmId })
  await settled(2)
  await cloudhsm('CreateHsm', { ClusterId, AvailabilityZone })
  await settled(3)
  await running.stop()
  // The second start moves the records into a table file, where no record is split.
  await (await up(t, template)).stop()

  const failures: string[] = []
  for (const [position, record] of (await valuesOf(join(template.data, 'controller'))).entries()) {
    const { type } = JSON.parse(payloadText(record)) as Readonly<{ type: string }>
    const message = await servesOrExplains(t, await withoutRecord(t, template, record)).catch((error: unknown) => {
      failures.push(`${position} ${type}: ${String(error)}`)
    })
    t.log(`${position} ${type}: ${message?.split('\n')[0] ?? 'no gap'}`)
  }
  t.deepEqual(failures, [])
})
