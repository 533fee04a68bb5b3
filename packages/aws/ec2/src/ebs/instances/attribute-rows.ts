import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { askAbout, withNetworkAsks } from '../asks.ts'
import { decided, type Ebs, type In, type Network, type Out, type Rows, settled } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { EbsEvent } from '../state/events.ts'
import type { EbsState, Instance } from '../state/state.ts'
import { changeInstance, findLiving, settingsEvent } from './change-instance.ts'
import { findInstance, volumesOf } from './find-instance.ts'
import { changeGroups } from './place.ts'
import { USER_DATA_BYTES_MAX, userDataName } from './run-instances.ts'
import { instanceView, isArm, rootDeviceOf } from './views.ts'

type Attributes = Out<'DescribeInstanceAttribute'>

const attributeOf = (ebs: Ebs, instance: Instance, name: string): Outcome<Attributes> => {
  const { settings, instanceId, userData } = instance
  const flag = (key: string) => ({ Value: settings[key] === 'true' })
  switch (name) {
    case 'instanceType':
      return E.right({ InstanceType: { Value: instance.kind } })
    case 'userData': {
      const open = userData && ebs.secrets.open(userDataName(instanceId), fromBase64(userData))
      return E.right({ UserData: open?.length ? { Value: toBase64(open) } : {} })
    }
    case 'disableApiTermination':
      return E.right({ DisableApiTermination: flag('DisableApiTermination') })
    case 'disableApiStop':
      return E.right({ DisableApiStop: flag('DisableApiStop') })
    case 'instanceInitiatedShutdownBehavior':
      return E.right({
        InstanceInitiatedShutdownBehavior: { Value: settings['InstanceInitiatedShutdownBehavior'] ?? 'stop' },
      })
    case 'rootDeviceName':
      return E.right({ RootDeviceName: { Value: rootDeviceOf(instance) } })
    case 'blockDeviceMapping':
      return E.right({ BlockDeviceMappings: instanceView(ebs.log.state(), instance).BlockDeviceMappings })
    case 'groupSet':
      return E.right({ Groups: instance.groups.map(({ id, name: of }) => ({ GroupId: id, GroupName: of })) })
    case 'ebsOptimized':
      return E.right({ EbsOptimized: flag('EbsOptimized') })
    case 'sourceDestCheck':
      return E.right({ SourceDestCheck: { Value: settings['SourceDestCheck'] !== 'false' } })
    case 'enaSupport':
      return E.right({ EnaSupport: { Value: true } })
    case 'productCodes':
      return E.right({ ProductCodes: [] })
    default:
      return E.right({})
  }
}

/** The settings that a request changes, keyed by their stored names. */
const settingsIn = (input: In<'ModifyInstanceAttribute'>): Readonly<Record<string, string>> => {
  const requested = {
    DisableApiTermination: input.DisableApiTermination?.Value,
    DisableApiStop: input.DisableApiStop?.Value,
    EbsOptimized: input.EbsOptimized?.Value,
    SourceDestCheck: input.SourceDestCheck?.Value,
    InstanceInitiatedShutdownBehavior: input.InstanceInitiatedShutdownBehavior?.Value,
  }
  return Object.fromEntries(
    Object.entries(requested).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  )
}

/** Current instance types have names such as `m7g.large`. Any name of this form is accepted. */
const TYPE = /^[a-z][a-z\d-]*\.(nano|micro|small|medium|large|\d*xlarge|metal[\w-]*)$/
const isBurstable = (kind: string): boolean => /^t\d/.test(kind)

type Modification = In<'ModifyInstanceAttribute'>

const FLAGS = ['DisableApiTermination', 'DisableApiStop', 'EbsOptimized', 'SourceDestCheck']

/** `Attribute` and `Value` are the older way to name a member. */
const withMember = (input: Modification): Modification => {
  const { Attribute: attribute = '', Value: text } = input
  const name = attribute.charAt(0).toUpperCase() + attribute.slice(1)
  if (text === undefined) return input
  if (FLAGS.includes(name)) return { ...input, [name]: { Value: text === 'true' } }
  return ['InstanceType', 'InstanceInitiatedShutdownBehavior'].includes(name)
    ? { ...input, [name]: { Value: text } }
    : input
}

/** The events for the single attribute that a request changes. Security groups are handled separately. */
const modified = (
  ebs: Ebs,
  state: EbsState,
  instance: Instance,
  input: Modification,
): Outcome<ReadonlyArray<EbsEvent>> => {
  const { instanceId } = instance
  const { InstanceType: type, UserData: userData, BlockDeviceMappings: mappings } = input
  if ((type ?? userData) !== undefined && instance.state !== 'stopped') {
    return refuse('IncorrectInstanceState', `The instance '${instanceId}' is not in the 'stopped' state.`)
  }
  if (type !== undefined) {
    const { Value: kind = '' } = type
    return TYPE.test(kind)
      ? E.right([{ type: 'InstanceModified', instanceId, kind }])
      : invalid(`Invalid value '${kind}' for InstanceType.`)
  }
  if (userData !== undefined) {
    const { Value: bytes = new Uint8Array(0) } = userData
    if (bytes.length > USER_DATA_BYTES_MAX) return invalid(`User data is limited to ${USER_DATA_BYTES_MAX} bytes`)
    return E.right([
      { type: 'InstanceModified', instanceId, userData: toBase64(ebs.secrets.seal(userDataName(instanceId), bytes)) },
    ])
  }
  if (mappings === undefined) return E.right([settingsEvent(instance, settingsIn(input))])
  return E.traverseArray(({ DeviceName: device, Ebs: wanted }: (typeof mappings)[number]): Outcome<EbsEvent> => {
    const found = volumesOf(state, instanceId).find(({ attachment }) => attachment.device === device)
    if (found === undefined)
      return refuse('InvalidInstanceAttributeValue', `No device is currently mapped at ${device}`)
    const endsWithInstance = wanted?.DeleteOnTermination ?? true
    return E.right({ type: 'AttachmentModified', volumeId: found.volume.volumeId, instanceId, endsWithInstance })
  })(mappings)
}

export const attributeRows = (
  ebs: Ebs,
  network: Network,
): Rows<
  | 'DescribeInstanceAttribute'
  | 'ModifyInstanceAttribute'
  | 'DescribeInstanceTypes'
  | 'DescribeInstanceCreditSpecifications'
> => ({
  DescribeInstanceAttribute: {
    asks: ({ InstanceId: id }, call) => [askAbout(ebs, call, 'DescribeInstanceAttribute', id)],
    hides: ['UserData'],
    run: ({ InstanceId: id, Attribute: name }, { caller }) => {
      const found = findInstance(ebs.log.state(), caller.accountRegion, id)
      if (E.isLeft(found)) return found
      const output = attributeOf(ebs, found.right, name)
      return settled(ebs, E.isLeft(output) ? output : E.right({ InstanceId: id, ...output.right }))
    },
  },
  ModifyInstanceAttribute: {
    hides: ['UserData'],
    asks: ({ InstanceId: id, Groups = [] }, call) =>
      withNetworkAsks(network, call, 'ModifyInstanceAttribute', Groups, [
        askAbout(ebs, call, 'ModifyInstanceAttribute', id),
      ]),
    run: (requested, call) => {
      const input = withMember(requested)
      const { InstanceId: id, InstanceType, UserData, BlockDeviceMappings, Groups: groups } = input
      const found = findLiving(ebs.log.state(), call, id)
      if (E.isLeft(found)) return found
      const named = [...Object.keys(settingsIn(input)), InstanceType, UserData, BlockDeviceMappings, groups].filter(
        Boolean,
      )
      if (named.length === 0) {
        return invalid(
          'These attributes can be changed here: instanceType, userData, groups, blockDeviceMapping, disableApiTermination, disableApiStop, ebsOptimized, sourceDestCheck, instanceInitiatedShutdownBehavior.',
        )
      }
      if (named.length > 1)
        return refuse('InvalidParameterCombination', 'Fields for multiple attribute types specified')
      if (groups !== undefined) return changeGroups(ebs, network, found.right, groups, call)
      return changeInstance(ebs, call, id, (instance, state) => {
        const events = modified(ebs, state, instance, input)
        return E.isLeft(events) ? events : decided(events.right, {})
      })
    },
  },
  DescribeInstanceTypes: {
    run: ({ InstanceTypes: kinds = [] }) => {
      const unknown = kinds.filter((kind) => !TYPE.test(kind))
      if (unknown.length > 0) {
        return refuse(
          'InvalidInstanceType',
          `The following supplied instance types do not exist: [${unknown.join(', ')}]`,
        )
      }
      return E.right({
        InstanceTypes: kinds.map((kind) => ({
          InstanceType: kind as never,
          CurrentGeneration: true,
          BurstablePerformanceSupported: isBurstable(kind),
          BareMetal: kind.includes('.metal'),
          Hypervisor: 'nitro' as const,
          ProcessorInfo: { SupportedArchitectures: [isArm(kind) ? ('arm64' as const) : ('x86_64' as const)] },
          EbsInfo: { EbsOptimizedSupport: 'default' as const, EncryptionSupport: 'supported' as const },
        })),
      })
    },
  },
  DescribeInstanceCreditSpecifications: {
    run: ({ InstanceIds: ids = [] }, { caller }) => {
      const found = ids.map((id) => findInstance(ebs.log.state(), caller.accountRegion, id))
      const missing = found.find(E.isLeft)
      if (missing !== undefined) return missing
      const all = found.flatMap((one) => (E.isRight(one) ? [one.right] : []))
      return settled(
        ebs,
        E.right({
          InstanceCreditSpecifications: all
            .filter(({ kind }) => isBurstable(kind))
            .map(({ instanceId, kind, settings }) => ({
              InstanceId: instanceId,
              CpuCredits: settings['CpuCredits'] ?? (kind.startsWith('t2.') ? 'standard' : 'unlimited'),
            })),
        }),
      )
    },
  },
})
