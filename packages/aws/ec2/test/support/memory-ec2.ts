import type { ExecutionContext } from 'ava'
import { memoryClient } from '@hsmlab/aws-kit/memory-client'
import type { Operations as DirectOperations } from '../../src/ebs/direct/model.ts'
import type { Operations } from '../../src/model.ts'
import { memoryEbs } from './memory-ebs.ts'
import { ACCOUNT, memoryNetworks } from './memory-networks.ts'

/** All of EC2 and the EBS direct APIs: EBS in memory, on the networks of an in-memory controller. */
export const memoryEc2 = async (t: ExecutionContext) => {
  const { service: network } = await memoryNetworks(t)
  const { open, setKey } = memoryEbs(false, network)
  const { services, close } = await open(true)
  t.teardown(close)
  const serviceNamed = (id: string) => services.find(({ model }) => model.serviceId === id)!
  const merged = { ...network, rows: { ...network.rows, ...serviceNamed('EC2').rows } }
  const ec2For = (accessKeyId: string, region = 'us-east-1') =>
    memoryClient<Operations>(merged, { accessKeyId, region })
  const ec2 = ec2For(ACCOUNT)
  const newVolume = async (input: Partial<Operations['CreateVolume']['input']> = {}): Promise<string> =>
    (await ec2.call('CreateVolume', { AvailabilityZone: 'us-east-1a', Size: 1, ...input })).VolumeId ?? ''
  const direct = memoryClient<DirectOperations>(serviceNamed('EBS'), { accessKeyId: ACCOUNT })
  return { ec2, ec2For, direct, newVolume, setKey }
}
