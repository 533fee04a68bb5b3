import test from 'ava'
import { type Clients, jsonOf, USER1_VARIABLES } from '../backups/clients.ts'
import { restoreJourney } from '../backups/journey.ts'
import { elsewhere, type Variables } from '../operator-api/remote-setup.ts'
import { container, startContainers } from '../support/compose/composition.ts'
import type { Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

const optionsOf = (variables: Variables): Arguments =>
  Object.entries(variables).flatMap(([name, value]) => ['-e', `${name}=${value}`])

test("a key pair and a cluster are restored from the operator's container, and from the host", async (t) => {
  const containers = await startContainers(t, {})
  if (containers === undefined) return
  const { compose, env } = containers
  // Unlike `compose`, this returns the result of a failed command.
  const inOperator = (variables: Variables, ...command: Arguments) =>
    run(toolOf(t, 'docker'), ['exec', ...optionsOf(variables), container('operator'), ...command], { env })
  const clusterId = async (): Promise<string> => (await inOperator({}, 'cat', '/programs/cluster-id')).text.trim()
  await until(
    () => inOperator({}, 'hsmlab', 'status'),
    ({ status }) => status === 0,
  )
  const firstId = await until(clusterId, (text) => text.startsWith('cluster-'))
  await compose('exec', '-T', 'operator', 'configure-cli', '--cluster-id', firstId, '--endpoint', 'http://region:4580')
  const assertFollowed = async (expected: string): Promise<void> => void t.is(await clusterId(), expected)

  const inside: Clients = {
    endpoint: `http://127.0.0.1:${env['HSMLAB_PORT']}`,
    cloudhsmCli: (as, ...args) =>
      inOperator(as === undefined ? {} : { CLOUDHSM_ROLE: as.role, CLOUDHSM_PIN: as.pin }, 'cloudhsm-cli', ...args),
    backup: (...args) => compose('exec', '-T', ...optionsOf(USER1_VARIABLES), 'operator', 'hsmlab', 'backup', ...args),
  }
  await restoreJourney(t, inside, 'inside', assertFollowed)

  const { HSMLAB_API_TOKEN = '' } = jsonOf<Variables>(await inOperator({}, 'hsmlab', 'env', '--json'))
  const HSMLAB_URL = `http://127.0.0.1:${env['HSMLAB_CONSOLE_PORT']}`
  const host = await elsewhere(t, { HSMLAB_URL, HSMLAB_API_TOKEN, ...USER1_VARIABLES })
  await restoreJourney(t, { ...inside, backup: (...args) => host.hsmlab('backup', ...args) }, 'host', assertFollowed)
})
