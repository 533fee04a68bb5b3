import test from 'ava'
import { stateOf } from '@hsmlab/domain/cluster'
import { REAL_TIME_CONTROLLER_SETTINGS } from '../src/controller-env.ts'
import { LAB_REGION } from './lab/controller-lab.ts'
import { right, subnetIds, type VirtualLab, virtualLab, zoneA } from './lab.ts'

const STEP_MILLIS = 5000

/** Measures how many minutes a state lasts. Gives up one minute after the longest transition. */
const minutesOf = async ({ clock }: VirtualLab, lasts: () => boolean): Promise<number> => {
  const begin = clock.monotonicMillis()
  while (lasts() && clock.monotonicMillis() - begin < 7 * 60_000) await clock.advance(STEP_MILLIS)
  return Math.floor((clock.monotonicMillis() - begin) / 60_000)
}

test('in real time transitions take minutes and show their states', async (t) => {
  const lab = await virtualLab({ settings: REAL_TIME_CONTROLLER_SETTINGS })
  const request = { hsmType: 'hsm2m.medium', mode: 'FIPS', subnetIds: subnetIds(lab) } as const
  const { clusterId } = right(await lab.controller().createCluster(LAB_REGION, request))
  const cluster = () => lab.cluster(clusterId)
  const isIn = (state: string) => () => stateOf(cluster()) === state
  const minutes: Record<string, number> = {}
  minutes['CreateCluster'] = await minutesOf(lab, isIn('CREATE_IN_PROGRESS'))

  const created = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneA }))
  const isHsmIn = (state: string) => () => cluster().hsms[created.hsmId]?.state === state
  minutes['CreateHsm'] = await minutesOf(lab, isHsmIn('CREATE_IN_PROGRESS'))
  const certificates = { clusterId, signedCert: 'cert', trustAnchor: 'ca' }
  right(await lab.controller().initializeCluster(LAB_REGION, certificates))
  minutes['InitializeCluster'] = await minutesOf(lab, isIn('INITIALIZE_IN_PROGRESS'))

  const which = { by: 'HsmId', value: created.hsmId } as const
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which }))
  minutes['DeleteHsm'] = await minutesOf(lab, isHsmIn('DELETE_IN_PROGRESS'))
  right(await lab.controller().deleteCluster(LAB_REGION, { clusterId }))
  minutes['DeleteCluster'] = await minutesOf(lab, isIn('DELETE_IN_PROGRESS'))
  t.deepEqual(minutes, { CreateCluster: 1, CreateHsm: 5, InitializeCluster: 2, DeleteHsm: 2, DeleteCluster: 1 })
  await lab.close()
})
