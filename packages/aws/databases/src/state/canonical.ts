import { canonicalText } from '@hsmlab/aws-kit'
import type { DatabasesState } from './state.ts'

const inOrder = <A extends Readonly<{ arn: string }>>(all: ReadonlyMap<string, A>): ReadonlyArray<A> =>
  [...all.values()].sort((a, b) => (a.arn < b.arn ? -1 : 1))

/** The state as text. Two states are equal if and only if their texts are. */
export const canonicalDatabases = ({ instances, snapshots, subnetGroups }: DatabasesState): string =>
  canonicalText({
    instances: inOrder(instances),
    snapshots: inOrder(snapshots),
    subnetGroups: inOrder(subnetGroups),
  })
