import type { ClusterMode } from '@hsmlab/domain/cluster'

export const CLUSTER_MODES: ReadonlyArray<ClusterMode> = ['FIPS', 'NON_FIPS']

export const MODE_EXPECTED = `The mode is ${CLUSTER_MODES.join(' or ')}.`

/** Parses a mode case-insensitively, and accepts `non-FIPS` as in AWS's guide. Returns `undefined` for an unknown mode. */
export const readMode = (text: string): ClusterMode | undefined =>
  CLUSTER_MODES.find((mode) => mode === text.trim().toUpperCase().replace('-', '_'))
