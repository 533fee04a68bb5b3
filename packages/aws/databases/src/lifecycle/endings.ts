import type { Ending } from '@hsmlab/aws-kit'
import { DAY_MICROS } from '@hsmlab/base'
import { RDS_RULES } from '../rds/rules.ts'
import { REDSHIFT_RULES } from '../redshift/rules.ts'
import type { DatabasesState, Instance, Snapshot } from '../state/state.ts'

/** When an instance without its key is given up. `Infinity`: never. */
export const givenUpAt = ({ service, status, statusAt }: Instance): number =>
  status === 'key-away'
    ? statusAt + (service === 'rds' ? RDS_RULES : REDSHIFT_RULES).withoutKey.days * DAY_MICROS
    : Infinity

/** When the retention of a snapshot ends. `Infinity`: never. */
export const expiresAt = ({ status, keptDays = Infinity, createdAt }: Snapshot): number =>
  status === 'creating' ? Infinity : createdAt + keptDays * DAY_MICROS

export function* databasesEndingBy({ instances, snapshots }: DatabasesState, untilMicros: number): Generator<Ending> {
  for (const [id, instance] of instances) if (givenUpAt(instance) <= untilMicros) yield { kind: 'database', id }
  for (const [id, snapshot] of snapshots)
    if (expiresAt(snapshot) <= untilMicros) yield { kind: 'database-snapshot', id }
}
