import type { ExecutionContext } from 'ava'
import { memoryClient } from '@hsmlab/aws-kit/memory-client'
import { controllerLab } from '@hsmlab/controller/lab'
import { quickEngine } from '@hsmlab/crypto/testing'
import { memoryBus, memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import type { Operations } from '../../src/model.ts'
import { ec2 } from '../../src/network/service.ts'
import type { Operations as RamOperations } from '../../src/ram/model.ts'
import { ram } from '../../src/ram/service.ts'

export const ACCOUNT = '111122223333'

/** EC2's networks and RAM on an in-memory controller, which is closed when the test ends. */
export const memoryNetworks = async (t: ExecutionContext) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const random = seededRandom('networks')
  const ports = { clock, random, logger: memoryLogger(), bus: memoryBus({ clock }), engine: quickEngine({ random }) }
  const lab = await controllerLab({ ...ports, disk: memoryDisk(), vault: memoryDisk() }, {})
  t.teardown(lab.close)
  const env = { controller: lab.controller(), random }
  const service = ec2(env)
  const clientsFor = (accessKeyId: string, region = 'us-east-1') => ({
    ec2: memoryClient<Operations>(service, { accessKeyId, region }),
    ram: memoryClient<RamOperations>(ram(env), { accessKeyId, region }),
  })
  return { ...clientsFor(ACCOUNT), clientsFor, service }
}

/** The same, with the VPC 10.9.0.0/16 and its subnet 10.9.1.0/24. */
export const withVpc = async (t: ExecutionContext) => {
  const networks = await memoryNetworks(t)
  const VpcId = (await networks.ec2.call('CreateVpc', { CidrBlock: '10.9.0.0/16' })).Vpc?.VpcId ?? ''
  const { Subnet } = await networks.ec2.call('CreateSubnet', { VpcId, CidrBlock: '10.9.1.0/24' })
  return { ...networks, VpcId, SubnetId: Subnet?.SubnetId ?? '' }
}
