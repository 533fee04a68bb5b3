export { installedPostgres } from './find-postgres.ts'
export { postgresEngine } from './postgres-engine.ts'
