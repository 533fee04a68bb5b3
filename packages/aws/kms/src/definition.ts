import type { ServiceDefinition } from '@hsmlab/aws-kit'
import type { KmsEnv, RunningKms } from './open-kms.ts'
import { canonicalKms } from './state/canonical.ts'
import { kmsEndingBy } from './state/endings.ts'
import { type KmsEvent, kmsFacts } from './state/events.ts'
import { evolveKms } from './state/evolve.ts'
import { emptyState, type KmsState } from './state/state.ts'
import { type KmsSummary, kmsSummary } from './summary.ts'

export type KmsDefinition = ServiceDefinition<KmsState, KmsEvent, KmsEnv, RunningKms, 'kms', KmsSummary>

export const KMS: KmsDefinition = {
  name: 'kms',
  title: 'KMS',
  facts: kmsFacts,
  empty: emptyState,
  evolve: evolveKms,
  stateVersion: 4,
  canonical: canonicalKms,
  summary: kmsSummary,
  endingBy: kmsEndingBy,
  internalError: { code: 'KMSInternalException', status: 500 },
  load: () => import('./open-kms.ts'),
  onDemandApis: ['KMS'],
}
