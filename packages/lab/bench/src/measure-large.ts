import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, withControl } from '@hsmlab/adapter-node/local'
import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import { READY_MADE } from '@hsmlab/instance/facts'
import { postSigned } from '@hsmlab/adapter-node/aws'
import { type LargeCluster, median, sumSetbacks } from './figures.ts'
import { got } from './heal.ts'
import type { Load, LoadGenerator } from './load.ts'
import { BenchFailure } from './run-tool.ts'
import { type BenchInstance, startInstance } from './targets.ts'
import { NEW_INSTANCE_CALLS, warmUp } from './warm-up.ts'

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
/** The maximum number of HSMs in a cluster ("AWS CloudHSM quotas"). */
const HSMS = 28
const QUOTA = '28'
const POLL_MILLIS = 20
const CREATED_WITHIN_MILLIS = 120_000

const stateOfAll = async (control: ControlClient) => {
  const [cluster] = got('status', await control.call('status', {})).clusters
  if (cluster === undefined) throw new BenchFailure('there is no cluster')
  return cluster
}

/** Creates one more HSM, and waits until it is ACTIVE. */
const addHsm = async (instance: BenchInstance, control: ControlClient, index: number): Promise<number> => {
  const { clusterId } = await stateOfAll(control)
  const begun = performance.now()
  const asked = await postSigned(
    {
      url: instance.endpoint,
      region: DEFAULT_HOME_REGION,
      credentials: { accessKeyId: READY_MADE.account, secretAccessKey: 'anything' },
    },
    'CreateHsm',
    { ClusterId: clusterId, AvailabilityZone: ZONES[index % ZONES.length] },
  )
  if (E.isLeft(asked)) throw new BenchFailure(asked.left)
  while (performance.now() - begun < CREATED_WITHIN_MILLIS) {
    const { hsms } = await stateOfAll(control)
    if (hsms.length > index && hsms.every(({ state }) => state === 'ACTIVE')) return performance.now() - begun
    await after(POLL_MILLIS)
  }
  throw new BenchFailure(`HSM ${index + 1} did not come in time`)
}

/** Measures a cluster with as many HSMs as CloudHSM allows. */
export const measureLargeCluster = async (
  load: LoadGenerator,
  folder: string,
  module: string | undefined,
  { rounds, millis }: Readonly<{ rounds: number; millis: number }>,
): Promise<LargeCluster> => {
  await using instance = await startInstance(folder, ['--hsm-quota', QUOTA])
  const grown = await withControl(instance.data, async (control) => {
    let lastMillis = Number.NaN
    for (let count = ZONES.length; count < HSMS; count += 1) lastMillis = await addHsm(instance, control, count)
    return E.right(lastMillis)
  })
  const addMillis = got('HSMs', grown)
  const target = { ...instance, ...(module !== undefined && { module }) }
  await load.makeKeys(target)
  const sign = (length: number): Promise<Load> => load.run(target, 'ecdsa', 'threads', 8, length)
  await warmUp(async (step) => (await sign(step)).perSecond, NEW_INSTANCE_CALLS)
  const loads: Load[] = []
  for (let round = 0; round < rounds; round += 1) loads.push(await sign(millis))
  return {
    hsms: HSMS,
    addMillis,
    signaturesPerSecond: median(loads.map(({ perSecond }) => perSecond)),
    ...sumSetbacks(loads),
    residentBytes: await instance.residentBytes(),
  }
}
