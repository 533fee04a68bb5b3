import type { Operation } from '@hsmlab/aws-front'
import type { Fleet } from '../fleet.ts'
import type { RedshiftKeys } from '../keys/redshift-keys.ts'
import type { Operations } from './model.ts'

/** The dependencies of the Redshift operations. Its clusters are the fleet's instances. */
export type Redshift = Fleet<RedshiftKeys>

export type Name = keyof Operations
export type Input<Of extends Name> = Operations[Of]['input']
export type Row<Of extends Name> = Operation<Input<Of>, Operations[Of]['output']>
export type Rows<Of extends Name> = Readonly<{ [Each in Of]: Row<Each> }>
