import * as E from 'fp-ts/lib/Either.js'
import { creationAsks, fromAwsTags } from '@hsmlab/aws-kit'
import { launch } from '../lifecycle/launch.ts'
import { allValid, checkIdentifier, ifGiven, INSTANCE_NAME_MAX, invalidCombination, invalidValue } from '../refusals.ts'
import { askAboutInstance, namedGroup } from '../resources/find.ts'
import { echoedIn } from '../resources/settings.ts'
import { readTags } from '../resources/tags.ts'
import { asksAboutGroups } from './group-asks.ts'
import * as checks from './checks.ts'
import { answerWith } from './instance-description.ts'
import type { Rds, Row } from './rows.ts'
import { checkOffered, ECHOED_DEFAULTS } from './settings.ts'

export const createInstance = (rds: Rds): Row<'CreateDBInstance'> => ({
  asks: (input, call) =>
    [
      ...creationAsks(
        askAboutInstance(rds, 'CreateDBInstance', call, input.DBInstanceIdentifier),
        'rds:AddTagsToResource',
        input.Tags,
      ),
      ...asksAboutGroups(rds, 'CreateDBInstance', call, input),
    ].map((ask) => ({ ...ask, requestTags: fromAwsTags(input.Tags) })),
  hides: ['MasterUserPassword', 'TdeCredentialPassword'],
  about: ({ DBInstanceIdentifier: instance }) => ({ instance }),
  run: async (input, call) => {
    const place = call.caller.accountRegion
    const isEncrypted = input.StorageEncrypted === true
    const { DBInstanceIdentifier: name, DBName: database, Port: port } = input
    const { BackupRetentionPeriod: backupDays = checks.USUAL_BACKUP_DAYS } = input
    const validated = allValid(
      checks.checkEngine(input.Engine),
      checkOffered(input, undefined),
      checkIdentifier('DBInstanceIdentifier', name, INSTANCE_NAME_MAX),
      checks.checkClass(input.DBInstanceClass, isEncrypted),
      checks.checkDatabase(database),
      checks.checkBackupDays(backupDays),
      ifGiven(port, checks.checkPort),
    )
    if (E.isLeft(validated)) return validated
    if (input.KmsKeyId !== undefined && !isEncrypted) {
      return invalidCombination('KmsKeyId needs StorageEncrypted: without it the storage is not encrypted.')
    }
    const storage = checks.checkStorage(input.AllocatedStorage)
    if (E.isLeft(storage)) return storage
    const user = checks.checkUser(input.MasterUsername)
    if (E.isLeft(user)) return user
    const password = checks.checkPassword(input.MasterUserPassword)
    if (E.isLeft(password)) return password
    const tags = readTags(rds, input.Tags)
    if (E.isLeft(tags)) return tags
    const group = namedGroup(rds, place, input.DBSubnetGroupName)
    if (E.isLeft(group)) return group
    const version = await rds.databases.findVersion(input.EngineVersion)
    if (E.isLeft(version)) return invalidValue(version.left.message)

    const launched = await launch(rds, place, {
      wanted: {
        identifier: name.toLowerCase(),
        class: input.DBInstanceClass,
        version: version.right,
        storageGib: storage.right,
        masterUser: user.right,
        backupDays,
        tags: tags.right,
        shown: echoedIn(ECHOED_DEFAULTS, input),
        ...(database && { database }),
        ...group.right,
      },
      port,
      from: { password: password.right },
      key: isEncrypted ? (owner) => rds.keys.make(input.KmsKeyId, owner, call) : undefined,
    })
    return answerWith(rds, launched)
  },
})
