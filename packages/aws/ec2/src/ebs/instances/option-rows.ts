import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import type * as aws from '../../model.ts'
import { askAbout } from '../asks.ts'
import { change, decided, type Ebs, type Rows } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { Instance } from '../state/state.ts'
import { changeInstance, findLiving, settingsEvent } from './change-instance.ts'
import { type OptionName, optionSettings, optionsOf } from './options.ts'

type InstanceRequest = Readonly<{ InstanceId: string; DryRun?: boolean | undefined }>

/** Operations that change options which only appear in an instance's description. */
export const optionRows = (
  ebs: Ebs,
): Rows<
  | 'ModifyInstanceCapacityReservationAttributes'
  | 'ModifyInstanceCpuOptions'
  | 'ModifyInstanceCreditSpecification'
  | 'ModifyInstanceMaintenanceOptions'
  | 'ModifyInstanceMetadataOptions'
  | 'ModifyPrivateDnsNameOptions'
  | 'MonitorInstances'
  | 'UnmonitorInstances'
> => {
  const optionRow = <Input extends InstanceRequest, Output>(
    action: string,
    name: OptionName,
    answer: (options: aws.Instance, instanceId: string) => Output,
    requested: (input: Input) => object = ({ InstanceId: _id, DryRun: _isDry, ...options }) => options,
  ) => ({
    asks: ({ InstanceId }: Input, call: Call) => [askAbout(ebs, call, action, InstanceId)],
    run: (input: Input, call: Call) =>
      changeInstance(ebs, call, input.InstanceId, (instance) => {
        const settings = optionSettings(instance.settings, { [name]: requested(input) })
        return decided(
          [settingsEvent(instance, settings)],
          answer(optionsOf({ ...instance.settings, ...settings }), input.InstanceId),
        )
      }),
  })

  /** Changes all instances or none. */
  const setAll = <Output>(
    call: Call,
    changes: ReadonlyArray<readonly [instanceId: string, settings: Instance['settings']]>,
    answer: Output,
  ): Promise<Outcome<Output>> =>
    change(ebs, (state) => {
      const refused = changes.map(([id]) => findLiving(state, call, id)).find(E.isLeft)
      const events = changes.map(([instanceId, settings]) => ({ type: 'InstanceSet', instanceId, settings }) as const)
      return refused ?? decided(events, answer)
    })

  const monitorRow = (action: string, State: 'enabled' | 'disabled') => ({
    asks: ({ InstanceIds }: aws.MonitorInstancesRequest, call: Call) =>
      InstanceIds.map((id) => askAbout(ebs, call, action, id)),
    run: ({ InstanceIds }: aws.MonitorInstancesRequest, call: Call) =>
      setAll(
        call,
        InstanceIds.map((id) => [id, { Monitoring: String(State === 'enabled') }]),
        { InstanceMonitorings: InstanceIds.map((InstanceId) => ({ InstanceId, Monitoring: { State } })) },
      ),
  })

  return {
    ModifyInstanceCapacityReservationAttributes: optionRow(
      'ModifyInstanceCapacityReservationAttributes',
      'CapacityReservationSpecification',
      () => ({ Return: true }),
      (input: aws.ModifyInstanceCapacityReservationAttributesRequest) => input.CapacityReservationSpecification,
    ),
    ModifyInstanceCpuOptions: optionRow('ModifyInstanceCpuOptions', 'CpuOptions', ({ CpuOptions }, InstanceId) => ({
      InstanceId,
      ...CpuOptions,
    })),
    ModifyInstanceMaintenanceOptions: optionRow(
      'ModifyInstanceMaintenanceOptions',
      'MaintenanceOptions',
      ({ MaintenanceOptions }, InstanceId) => ({ InstanceId, ...MaintenanceOptions }),
    ),
    ModifyInstanceMetadataOptions: optionRow(
      'ModifyInstanceMetadataOptions',
      'MetadataOptions',
      ({ MetadataOptions }, InstanceId) => ({ InstanceId, InstanceMetadataOptions: MetadataOptions }),
    ),
    ModifyPrivateDnsNameOptions: optionRow(
      'ModifyPrivateDnsNameOptions',
      'PrivateDnsNameOptions',
      () => ({ Return: true }),
      (input: aws.ModifyPrivateDnsNameOptionsRequest) => ({
        HostnameType: input.PrivateDnsHostnameType,
        EnableResourceNameDnsARecord: input.EnableResourceNameDnsARecord,
        EnableResourceNameDnsAAAARecord: input.EnableResourceNameDnsAAAARecord,
      }),
    ),
    ModifyInstanceCreditSpecification: {
      asks: ({ InstanceCreditSpecifications: all }, call) =>
        all.map(({ InstanceId }) => askAbout(ebs, call, 'ModifyInstanceCreditSpecification', InstanceId)),
      run: ({ InstanceCreditSpecifications: all }, call) =>
        all.some(({ CpuCredits }) => CpuCredits !== 'standard' && CpuCredits !== 'unlimited')
          ? invalid('CpuCredits is standard or unlimited.')
          : setAll(
              call,
              all.map(({ InstanceId, CpuCredits = '' }) => [InstanceId, { CpuCredits }]),
              {
                SuccessfulInstanceCreditSpecifications: all.map(({ InstanceId }) => ({ InstanceId })),
                UnsuccessfulInstanceCreditSpecifications: [],
              },
            ),
    },
    MonitorInstances: monitorRow('MonitorInstances', 'enabled'),
    UnmonitorInstances: monitorRow('UnmonitorInstances', 'disabled'),
  }
}
