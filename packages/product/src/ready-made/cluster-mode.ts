import type { ClusterMode } from '@hsmlab/domain/cluster'

export const CLUSTER_MODES: ReadonlyArray<ClusterMode> = ['FIPS', 'NON_FIPS']

export const MODE_EXPECTED = `The mode is ${CLUSTER_MODES.join(' or ')}.`

/** Reads a mode in small or capital letters, and `non-FIPS` as AWS's guide spells it. `undefined`: it is none. */
export const readMode = (text: string): ClusterMode | undefined =>
  CLUSTER_MODES.find((mode) => mode === text.trim().toUpperCase().replace('-', '_'))
