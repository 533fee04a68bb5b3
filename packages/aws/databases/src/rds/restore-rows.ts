import * as E from 'fp-ts/lib/Either.js'
import { creationAsks, fromAwsTags } from '@hsmlab/aws-kit'
import { launch } from '../lifecycle/launch.ts'
import { allValid, checkIdentifier, ifGiven, INSTANCE_NAME_MAX, invalidCombination, invalidValue } from '../refusals.ts'
import { askAboutInstance, askAboutSnapshot, findCompleteSnapshot, namedGroup } from '../resources/find.ts'
import { echoedIn } from '../resources/settings.ts'
import { readTags } from '../resources/tags.ts'
import { asksAboutGroups } from './group-asks.ts'
import * as checks from './checks.ts'
import { answerWith } from './instance-description.ts'
import type { Rds, Row } from './rows.ts'
import { checkOffered, ECHOED_DEFAULTS } from './settings.ts'

const OPERATION = 'RestoreDBInstanceFromDBSnapshot'

/** The new instance has the rows, the logins and the KMS key of the snapshot. */
export const restoreInstance = (rds: Rds): Row<typeof OPERATION> => ({
  asks: (input, call) =>
    [
      ...creationAsks(
        askAboutInstance(rds, OPERATION, call, input.DBInstanceIdentifier),
        'rds:AddTagsToResource',
        input.Tags,
      ),
      askAboutSnapshot(rds, OPERATION, call, input.DBSnapshotIdentifier),
      ...asksAboutGroups(rds, OPERATION, call, input),
    ].map((ask) => ({ ...ask, requestTags: fromAwsTags(input.Tags) })),
  hides: ['TdeCredentialPassword'],
  about: ({ DBInstanceIdentifier: instance }) => ({ instance }),
  run: async (input, call) => {
    const place = call.caller.accountRegion
    const { DBSnapshotIdentifier: snapshotName, DBInstanceIdentifier: name, Port: port } = input
    if (snapshotName === undefined) return invalidValue('The parameter DBSnapshotIdentifier must be provided.')
    const found = findCompleteSnapshot(rds, place, snapshotName)
    if (E.isLeft(found)) return found
    const snapshot = found.right
    const { seal, version, storageGib = 0, masterUser, database } = snapshot
    const { DBInstanceClass: size = snapshot.class, BackupRetentionPeriod: backupDays = checks.USUAL_BACKUP_DAYS } =
      input
    const validated = allValid(
      checkOffered(input, version.split('.')[0]),
      ifGiven(input.Engine, checks.checkEngine),
      checkIdentifier('DBInstanceIdentifier', name, INSTANCE_NAME_MAX),
      checks.checkClass(size, seal !== undefined),
      checks.checkBackupDays(backupDays),
      ifGiven(input.AllocatedStorage, checks.checkStorage),
      ifGiven(port, checks.checkPort),
      ifGiven(input.DBName, () => invalidCombination('DBName is not for postgres: the snapshot has its databases.')),
    )
    if (E.isLeft(validated)) return validated
    const tags = readTags(rds, input.Tags)
    if (E.isLeft(tags)) return tags
    const group = namedGroup(rds, place, input.DBSubnetGroupName)
    if (E.isLeft(group)) return group

    const launched = await launch(rds, place, {
      wanted: {
        identifier: name.toLowerCase(),
        class: size,
        version,
        storageGib: Math.max(storageGib, input.AllocatedStorage ?? 0),
        masterUser,
        backupDays,
        tags: tags.right,
        shown: { ...snapshot.shown, DeletionProtection: false, ...echoedIn(ECHOED_DEFAULTS, input) },
        ...(database && { database }),
        ...group.right,
      },
      port,
      from: snapshot,
      key: seal && ((owner) => rds.keys.adopt(seal, owner, call)),
    })
    return answerWith(rds, launched)
  },
})
