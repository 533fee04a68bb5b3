import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { modify } from '../lifecycle/modify.ts'
import { allValid, checkIdentifier, ifGiven, INSTANCE_NAME_MAX, invalidCombination } from '../refusals.ts'
import { askAboutInstance, namedGroup, withInstance } from '../resources/find.ts'
import { echoedIn } from '../resources/settings.ts'
import type { Instance } from '../state/state.ts'
import { asksAboutGroups } from './group-asks.ts'
import * as checks from './checks.ts'
import { answerWith } from './instance-description.ts'
import type { Input, Rds, Row } from './rows.ts'
import { checkOffered, ECHOED_DEFAULTS } from './settings.ts'

const checkAll = (
  { identifier, version: own, storageGib = 0, seal }: Instance,
  requested: Input<'ModifyDBInstance'>,
): Outcome<void> => {
  const [major = ''] = own.split('.')
  const { AllocatedStorage: storage, EngineVersion: version } = requested
  if (storage !== undefined && storage < storageGib) {
    return invalidCombination(`The storage of ${identifier} cannot shrink: it has ${storageGib} GiB.`)
  }
  if (version !== undefined && version.split('.')[0] !== major) {
    return invalidCombination(
      `Cannot upgrade postgres from ${own} to ${version}: hsmlab does not upgrade to another major version. Restore the rows with pg_dump.`,
    )
  }
  return allValid(
    checkOffered(requested, major),
    ifGiven(requested.Engine, checks.checkEngine),
    ifGiven(requested.DBInstanceClass, (name) => checks.checkClass(name, seal !== undefined)),
    ifGiven(storage, checks.checkStorage),
    ifGiven(requested.DBPortNumber, checks.checkPort),
    ifGiven(requested.BackupRetentionPeriod, checks.checkBackupDays),
    ifGiven(requested.MasterUserPassword, checks.checkPassword),
    ifGiven(requested.NewDBInstanceIdentifier, (name) =>
      checkIdentifier('NewDBInstanceIdentifier', name, INSTANCE_NAME_MAX),
    ),
  )
}

/** All changes take effect at once, as with `ApplyImmediately`. */
export const modifyInstance = (rds: Rds): Row<'ModifyDBInstance'> => ({
  asks: (input, call) => [
    askAboutInstance(rds, 'ModifyDBInstance', call, input.DBInstanceIdentifier),
    ...asksAboutGroups(rds, 'ModifyDBInstance', call, input),
  ],
  hides: ['MasterUserPassword', 'TdeCredentialPassword'],
  about: ({ DBInstanceIdentifier: instance }) => ({ instance }),
  run: (input, call) =>
    withInstance(rds, call, input.DBInstanceIdentifier, async (instance) => {
      const validated = checkAll(instance, input)
      if (E.isLeft(validated)) return validated
      const group = namedGroup(rds, instance, input.DBSubnetGroupName)
      if (E.isLeft(group)) return group
      const { DBInstanceClass: size, AllocatedStorage: storageGib, BackupRetentionPeriod: backupDays } = input
      const { MasterUserPassword: password } = input
      const modified = await modify(rds, instance, {
        from: password === undefined ? ['available', 'stopped'] : ['available'],
        settings: {
          shown: echoedIn(ECHOED_DEFAULTS, input),
          ...(size && { class: size }),
          ...(storageGib && { storageGib }),
          ...(backupDays !== undefined && { backupDays }),
          ...group.right,
        },
        name: input.NewDBInstanceIdentifier,
        port: input.DBPortNumber,
        password,
      })
      return answerWith(rds, modified)
    }),
})
