import { isObject, parseJson } from '@hsmlab/base'
import type * as aws from '../../model.ts'
import type { Instance } from '../state/state.ts'

/** Options that are echoed in descriptions and have no effect without a real machine. An instance's settings store them as JSON. */
const USUAL = {
  CapacityReservationSpecification: { CapacityReservationPreference: 'open' },
  CpuOptions: { CoreCount: 1, ThreadsPerCore: 2 },
  EnclaveOptions: { Enabled: false },
  HibernationOptions: { Configured: false },
  MaintenanceOptions: { AutoRecovery: 'default' },
  MetadataOptions: {
    State: 'applied',
    HttpEndpoint: 'enabled',
    HttpTokens: 'optional',
    HttpPutResponseHopLimit: 1,
    HttpProtocolIpv6: 'disabled',
    InstanceMetadataTags: 'disabled',
  },
  Placement: { GroupName: '', Tenancy: 'default' },
  PrivateDnsNameOptions: {
    HostnameType: 'ip-name',
    EnableResourceNameDnsARecord: false,
    EnableResourceNameDnsAAAARecord: false,
  },
} as const satisfies aws.Instance

export type OptionName = keyof typeof USUAL
type Options = Pick<aws.Instance, OptionName>
type Settings = Instance['settings']

const NAMES = Object.keys(USUAL) as ReadonlyArray<OptionName>

const storedIn = (settings: Settings, name: OptionName): object => {
  const stored = parseJson(settings[name] ?? '{}')
  return isObject(stored) ? stored : {}
}

export const optionsOf = (settings: Settings): Options =>
  Object.fromEntries(NAMES.map((name) => [name, { ...USUAL[name], ...storedIn(settings, name) }]))

/** The settings that result from merging the requested options into the options in `before`. */
export const optionSettings = (
  before: Settings,
  requested: Readonly<Partial<Record<OptionName, object | undefined>>>,
): Settings =>
  Object.fromEntries(
    NAMES.flatMap((name) => {
      const given = Object.entries(requested[name] ?? {}).filter(([, value]) => value !== undefined && value !== '')
      return given.length === 0
        ? []
        : [[name, JSON.stringify({ ...storedIn(before, name), ...Object.fromEntries(given) })]]
    }),
  )
