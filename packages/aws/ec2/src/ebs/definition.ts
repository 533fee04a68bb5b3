import type { Dependant, ServiceDefinition } from '@hsmlab/aws-kit'
import type { EbsEnv, RunningEbs } from './open-ebs.ts'
import { canonicalEbs } from './state/canonical.ts'
import { type EbsEvent, ebsFacts } from './state/events.ts'
import { evolveEbs } from './state/evolve.ts'
import { type EbsState, emptyState } from './state/state.ts'

/** Sizes are in GiB. */
type EbsSummary = Readonly<{
  volumes: ReadonlyArray<
    Readonly<{ volumeId: string; region: string; size: number; instances: ReadonlyArray<string>; keyArn?: string }>
  >
  snapshots: ReadonlyArray<Readonly<{ snapshotId: string; region: string; size: number; keyArn?: string }>>
}>

const summary = ({ volumes, snapshots }: EbsState): EbsSummary => ({
  volumes: [...volumes.values()].map(({ volumeId, region, size, attachments, seal }) => ({
    volumeId,
    region,
    size,
    instances: attachments.map(({ instanceId }) => instanceId),
    ...(seal && { keyArn: seal.keyArn }),
  })),
  snapshots: [...snapshots.values()].map(({ snapshotId, region, size, seal }) => ({
    snapshotId,
    region,
    size,
    ...(seal && { keyArn: seal.keyArn }),
  })),
})

function* dependants({ volumes, snapshots, defaults }: EbsState): Generator<Dependant> {
  for (const { account, region, keyId: keyArn } of defaults.values()) {
    if (keyArn !== undefined) yield { keyArn, kind: 'EBS default', name: `${account}/${region}` }
  }
  for (const [name, { seal }] of volumes) if (seal) yield { keyArn: seal.keyArn, kind: 'volume', name }
  for (const [name, { seal }] of snapshots) if (seal) yield { keyArn: seal.keyArn, kind: 'snapshot', name }
}

export type EbsDefinition = ServiceDefinition<EbsState, EbsEvent, EbsEnv, RunningEbs, 'ebs', EbsSummary>

export const EBS: EbsDefinition = {
  name: 'ebs',
  title: 'EBS',
  facts: ebsFacts,
  empty: emptyState,
  evolve: evolveEbs,
  stateVersion: 2,
  canonical: canonicalEbs,
  summary,
  dependants,
  internalError: { code: 'InternalError', status: 500 },
  makesRoom: ({ type }) => ['VolumeDeleted', 'VolumeDetached', 'SnapshotDeleted', 'InstanceTerminated'].includes(type),
  filesFolder: 'blocks',
  load: () => import('./open-ebs.ts'),
  onDemandApis: ['EC2', 'EBS'],
}
