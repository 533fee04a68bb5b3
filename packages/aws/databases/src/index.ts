export { DATABASES, type DatabasesDefinition } from './definition.ts'
export type { Operations as RdsOperations } from './rds/model.ts'
export type { Operations as RedshiftOperations } from './redshift/model.ts'
