import test from 'ava'
import { usesKeyStore } from '../kms/key-stores-setup.ts'
import { container, startContainers, ZONES } from '../support/compose/composition.ts'
import { PIN } from '../support/instance.ts'
import { until } from '../support/until.ts'

const DATA_PLANE = ['client-proxy', 'region', ...ZONES.map((zone) => `hsm-node-${zone}`)]
const AS_USER = ['--env', 'CLOUDHSM_ROLE=crypto-user', '--env', `CLOUDHSM_PIN=${PIN}`]

test('containers with their own volumes restart and serve keys while the control plane is paused', async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const { compose, dockerd, env } = containers
  const untilHealthy = (services: ReadonlyArray<string>) =>
    until(
      () => dockerd.docker('inspect', '--format', '{{.State.Health.Status}}', ...services.map(container)),
      ({ text }) => /^(healthy\n)+$/.test(text),
    )
  const endpoint = `http://127.0.0.1:${env['HSMLAB_PORT']}`
  await untilHealthy(['operator'])
  await usesKeyStore(t, endpoint)

  await compose('pause', 'controller', 'audit-sink')
  t.teardown(async () => void (await compose('unpause', 'controller', 'audit-sink')))
  await compose('kill', ...DATA_PLANE)
  await compose('start', ...DATA_PLANE)
  await untilHealthy(DATA_PLANE)

  await usesKeyStore(t, endpoint)
  const generate = 'cloudhsm-cli key generate-symmetric aes --label outage --key-length-bytes 32'.split(' ')
  t.regex((await dockerd.docker('exec', ...AS_USER, container('operator'), ...generate)).text, /"label": "outage"/)
})
