import { join } from 'node:path'
import test from 'ava'
import { type Home, makeHome, type Owner, upOnWarmHost } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'
import { servesOrExplains, withoutRecord } from './controller-gaps.ts'
import { payloadText, valuesOf } from './damage-oracle.ts'

/** ava accepts no declaration after an `await` that follows the first one, so the hook that runs these is declared later. */
const teardowns: Array<() => unknown> = []
const owner: Owner = { teardown: (end) => void teardowns.push(end) }

/** A stopped instance in which one HSM has been replaced. */
const createTemplate = async (): Promise<Home> => {
  const template = await makeHome(owner)
  const running = await upOnWarmHost(owner, template)
  const { clusterId: ClusterId, hsms } = (await template.status()).clusters[0]!
  const { hsmId: HsmId, availabilityZone: AvailabilityZone } = hsms.at(-1)!
  const settled = (count: number) =>
    until(template.status, ({ clusters: [cluster] }) => cluster?.state === 'ACTIVE' && cluster.hsms.length === count)
  const cloudhsm = async (operation: string, input: object): Promise<void> => {
    const target = { 'content-type': 'application/x-amz-json-1.1', 'x-amz-target': `BaldrApiService.${operation}` }
    const request = { method: 'POST', path: '/', headers: { ...signedFor('cloudhsm'), ...target } }
    const { status, body } = await sendRaw(running.ready.endpoint, { ...request, body: JSON.stringify(input) })
    if (status !== 200) throw new Error(body)
  }
  await cloudhsm('DeleteHsm', { ClusterId, HsmId })
  await settled(2)
  await cloudhsm('CreateHsm', { ClusterId, AvailabilityZone })
  await settled(3)
  await running.stop()
  // The second start moves the records into a table file, where no record is split.
  await (await upOnWarmHost(owner, template)).stop()

  return template
}

const intact = await createTemplate()
const records = await valuesOf(join(intact.data, 'controller'))
const { teardown } = sharedOwner(test)
for (const end of teardowns) teardown(end)

for (const [position, record] of records.entries()) {
  const { type } = JSON.parse(payloadText(record)) as Readonly<{ type: string }>
  test.serial(
    `without controller record ${position}, ${type}, the cluster is usable or status reports the gap`,
    async (t) => {
      const message = await servesOrExplains(t, await withoutRecord(t, intact, record))
      t.log(message?.split('\n')[0] ?? 'no gap')
    },
  )
}
