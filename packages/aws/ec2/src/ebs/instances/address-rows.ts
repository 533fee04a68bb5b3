import * as E from 'fp-ts/lib/Either.js'
import { type Call, refuse } from '@hsmlab/aws-front'
import { present } from '@hsmlab/aws-kit'
import { isOf } from '@hsmlab/domain/cluster'
import type * as aws from '../../model.ts'
import { chooseAddresses } from '../../network/addresses.ts'
import { askAbout, withNetworkAsks } from '../asks.ts'
import { decided, type Ebs, type In, type Network, type Rows, settled } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import { holderOf } from '../state/find.ts'
import { interfaceIdOf } from '../state/indexes.ts'
import type { Instance } from '../state/state.ts'
import { networkClient } from '../zones.ts'
import { changeInstance, settingsEvent } from './change-instance.ts'
import { networkRow } from './network-row.ts'

const NO_ADDRESS: Instance['settings'] = { AllocationId: '', ElasticIp: '' }

const associationIdOf = (allocationId: string): string => allocationId.replace('eipalloc-', 'eipassoc-')

/** The controller stores the Elastic IP addresses. An instance records which address is associated with it. */
export const addressRows = (
  ebs: Ebs,
  network: Network,
): Rows<'AssociateAddress' | 'DescribeAddresses' | 'DisassociateAddress' | 'ReleaseAddress'> => {
  const ask = networkClient(network)
  const holder = (id: string, { caller }: Call): Instance | undefined => {
    const instance = holderOf(ebs.log.state(), id)
    return instance !== undefined && isOf(caller.accountRegion)(instance) ? instance : undefined
  }
  const instanceIdIn = (
    { InstanceId, NetworkInterfaceId = '' }: In<'AssociateAddress'>,
    call: Call,
  ): string | undefined => InstanceId ?? holder(NetworkInterfaceId, call)?.instanceId
  const withInstance = (address: aws.Address, call: Call): aws.Address => {
    const allocationId = present(address.AllocationId)
    const instance = holder(allocationId, call)
    if (instance === undefined) return address
    return {
      ...address,
      AssociationId: associationIdOf(allocationId),
      InstanceId: instance.instanceId,
      NetworkInterfaceId: interfaceIdOf(instance),
      NetworkInterfaceOwnerId: instance.account,
      PrivateIpAddress: instance.address,
    }
  }
  return {
    AssociateAddress: {
      asks: async (input, call) => {
        const found = await ask('DescribeAddresses', {}, call)
        if (E.isLeft(found)) return found.left
        const id =
          input.AllocationId ?? found.right.Addresses?.find(({ PublicIp }) => PublicIp === input.PublicIp)?.AllocationId
        return withNetworkAsks(
          network,
          call,
          'AssociateAddress',
          [id, input.NetworkInterfaceId],
          [askAbout(ebs, call, 'AssociateAddress', instanceIdIn(input, call) ?? 'i-*')],
        )
      },
      run: async (input, call) => {
        const { AllocationId: id, PublicIp: ip = '' } = input
        const instanceId = instanceIdIn(input, call)
        if (instanceId === undefined) return invalid('Name an instance, or the network interface of an instance.')
        const found = await ask(
          'DescribeAddresses',
          id === undefined ? { PublicIps: [ip] } : { AllocationIds: [id] },
          call,
        )
        if (E.isLeft(found)) return found
        const {
          AllocationId = '',
          PublicIp: ElasticIp = '',
          AssociationId: ofGateway,
        } = present(found.right.Addresses?.[0])
        return changeInstance(ebs, call, instanceId, (instance, state) => {
          const before = holderOf(state, AllocationId)
          if (ofGateway !== undefined || (before !== undefined && input.AllowReassociation === false)) {
            return refuse('Resource.AlreadyAssociated', `resource ${AllocationId} is already associated`)
          }
          const taken = before === undefined ? [] : [settingsEvent(before, NO_ADDRESS)]
          return decided([...taken, settingsEvent(instance, { AllocationId, ElasticIp })], {
            AssociationId: associationIdOf(AllocationId),
          })
        })
      },
    },
    DescribeAddresses: networkRow(network, 'DescribeAddresses', async (input, call) => {
      const found = await ask('DescribeAddresses', {}, call)
      if (E.isLeft(found)) return found
      return settled(
        ebs,
        chooseAddresses(
          input,
          present(found.right.Addresses).map((one) => withInstance(one, call)),
        ),
      )
    }),
    DisassociateAddress: networkRow(network, 'DisassociateAddress', (input, call) => {
      const { AssociationId: id = '' } = input
      const instance = id.startsWith('eipassoc-') ? holder(id.replace('eipassoc-', 'eipalloc-'), call) : undefined
      return instance === undefined
        ? ask('DisassociateAddress', input, call)
        : changeInstance(ebs, call, instance.instanceId, (now) => decided([settingsEvent(now, NO_ADDRESS)], {}))
    }),
    ReleaseAddress: networkRow(network, 'ReleaseAddress', (input, call) => {
      const instance = holder(input.AllocationId ?? '', call)
      return instance === undefined
        ? ask('ReleaseAddress', input, call)
        : refuse('InvalidIPAddress.InUse', `Address ${input.AllocationId} is in use by ${instance.instanceId}.`)
    }),
  }
}
