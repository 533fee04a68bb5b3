import type { Operation } from '@hsmlab/aws-front'
import type { Fleet } from '../fleet.ts'
import type { RdsKeys } from '../keys/rds-keys.ts'
import type { Operations } from './model.ts'

/** The dependencies of the RDS operations. */
export type Rds = Fleet<RdsKeys>

export type Name = keyof Operations
export type Input<Of extends Name> = Operations[Of]['input']
export type Row<Of extends Name> = Operation<Input<Of>, Operations[Of]['output']>
export type Rows<Of extends Name> = Readonly<{ [Each in Of]: Row<Each> }>
