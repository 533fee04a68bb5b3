import * as t from 'io-ts'
import { ClusterIdCodec } from '@hsmlab/domain'

/** The id of a configured cluster. It is not needed if there is only one. Each cluster has its own login. */
export const Cluster = t.exact(t.partial({ clusterId: ClusterIdCodec }))
export const params = <Own extends t.Props>(own: Own) => t.intersection([t.strict(own), Cluster])
export const Nothing = t.strict({})
export const inconsistent = t.literal('inconsistent')
