import type { ClusterMode, NetworkType } from './messages.ts'

type HsmTypeRule = Readonly<{
  /** AWS has refused new clusters of this type since April 2025 ("Deprecation Notifications"). `allowsRetiredTypes` overrides that. */
  isRetired: boolean
  /** The type that its clusters can change to. */
  successor?: string
  modes: ReadonlyArray<ClusterMode>
  /** Without a default, CreateCluster must specify the mode. */
  defaultMode?: ClusterMode
  networkTypes: ReadonlyArray<NetworkType>
}>

/** "AWS CloudHSM cluster modes", "AWS CloudHSM quotas". */
export const HSM_TYPES: Readonly<Record<string, HsmTypeRule>> = {
  'hsm1.medium': {
    isRetired: true,
    successor: 'hsm2m.medium',
    modes: ['FIPS'],
    defaultMode: 'FIPS',
    networkTypes: ['IPV4'],
  },
  'hsm2m.medium': { isRetired: false, modes: ['FIPS', 'NON_FIPS'], networkTypes: ['IPV4', 'DUALSTACK'] },
}
