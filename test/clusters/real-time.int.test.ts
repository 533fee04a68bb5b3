import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CloudHSMV2Client, CreateHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { ADMIN, bin, type Instance, makeHome, startInstance, up } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { killGroup, launch } from '../support/run.ts'
import { until } from '../support/until.ts'

const REAL = ['--time-scale', 'real']

/** The ready-made cluster works, and a further HSM takes AWS's time, during which it misses a new user. */
const isReadyAndSlow = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const states = async () => (await hsmsOf(instance)).map(({ state }) => state)
  t.deepEqual(await states(), ['ACTIVE', 'ACTIVE', 'ACTIVE'])
  await makeKey(t, instance, 'first')
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const aws = new CloudHSMV2Client({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => aws.destroy())
  await aws.send(
    new CreateHsmCommand({ ClusterId: instance.ready.clusters[0]?.clusterId, AvailabilityZone: 'us-east-1a' }),
  )
  await succeeds(t, instance, 'clock', 'forward', '1m')
  await until(
    () => hsmsOf(instance),
    (hsms) => hsms.every(({ keys }) => keys === 1),
  )
  const user = 'user create --username late --role crypto-user --password password2'
  t.is((await instance.cloudhsmCli(ADMIN, ...user.split(' '))).status, 0)
  t.true((await states()).includes('CREATE_IN_PROGRESS'))
  await succeeds(t, instance, 'clock', 'forward', '5m')
  await agreement(instance, 4)
  await until(
    () => instance.cloudhsmCli(ADMIN, 'user', 'list'),
    ({ text }) => text.includes('inconsistent'),
  )
}

test.serial(
  "with --time-scale real, the ready-made cluster is ready at once, and later requests take AWS's time",
  async (t) => isReadyAndSlow(t, await startInstance(t, { args: REAL })),
)

test.serial('over NATS, --time-scale real delays only the requests after the start', async (t) => {
  const instance = await startOverNats(t, ...REAL)
  if (instance !== undefined) await isReadyAndSlow(t, instance)
})

test.serial('with --time-scale real, a first start that is killed is completed by the next one', async (t) => {
  const home = await makeHome(t)
  const log = join(home.data, 'hsmlab.log')
  const child = launch(NODE, [bin('hsmlab'), 'up', '--data', home.data, '--port', '0', ...REAL], { cwd: home.folder })
  t.teardown(() => killGroup(child))
  await until(
    async () => existsSync(log) && readFileSync(log, 'utf8').includes('"operation":"CreateHsm"'),
    (hasBegun) => hasBegun,
  )
  killGroup(child)
  await until(
    async () => child.signalCode,
    (signal) => signal !== null,
  )
  await isReadyAndSlow(t, { ...home, ...(await up(t, home, ...REAL)) })
})
