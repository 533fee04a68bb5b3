import test from 'ava'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { isHealthy } from '../status/oracle.ts'
import { container, startContainers, ZONES } from '../support/compose/composition.ts'
import { until } from '../support/until.ts'

const partsOf = (zone: string): ReadonlyArray<string> => [`nats-${zone}`, `hsm-node-${zone}`]

test('after the loss of all zones, the HSM of the first zone to return serves without a NATS majority', async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const { compose, dockerd } = containers
  const hsmlab = (...args: ReadonlyArray<string>): Promise<string> =>
    dockerd.docker('exec', container('operator'), 'hsmlab', ...args).then(({ text }) => text, String)
  const untilStatus = (holds: (status: InstanceStatus) => boolean): Promise<string> =>
    until(
      () => hsmlab('status', '--json'),
      (text) => text.startsWith('{') && holds(JSON.parse(text) as InstanceStatus),
    )
  await untilStatus((status) => isHealthy(status) && status.diagnosis?.hsms.length === 3)

  const [first, second, last] = ZONES
  await compose('kill', ...ZONES.flatMap(partsOf))
  await untilStatus(({ diagnosis }) => diagnosis?.hsms.every(({ state }) => state === 'down') === true)
  await compose('start', ...partsOf(last))
  await untilStatus(
    ({ diagnosis }) =>
      diagnosis?.hsms.filter(({ state }) => state === 'ok').length === 1 &&
      diagnosis.capabilities.some(({ name, verdict }) => name === 'useStoreKeys' && verdict === 'yes'),
  )

  await compose('start', ...[first, second].flatMap(partsOf))
  await untilStatus(isHealthy)
  const verified = await until(
    () => hsmlab('audit', 'verify'),
    (text) => !text.startsWith('Error'),
  )
  t.is(verified.match(/^hsm-.*: complete and unaltered/gm)?.length, 3, verified)
})
