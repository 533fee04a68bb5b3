import * as E from 'fp-ts/lib/Either.js'
import { remove } from '../lifecycle/remove.ts'
import { checkIdentifier, ifGiven, invalidCombination, SNAPSHOT_NAME_MAX } from '../refusals.ts'
import { askAboutInstance, askAboutSnapshot, withInstance } from '../resources/find.ts'
import { answerWith } from './instance-description.ts'
import type { Rds, Row } from './rows.ts'
import { inheritedTags } from './snapshot-rows.ts'

export const deleteInstance = (rds: Rds): Row<'DeleteDBInstance'> => ({
  asks: ({ DBInstanceIdentifier: name, FinalDBSnapshotIdentifier: snapshot }, call) => [
    askAboutInstance(rds, 'DeleteDBInstance', call, name),
    ...(snapshot === undefined ? [] : [askAboutSnapshot(rds, 'CreateDBSnapshot', call, snapshot)]),
  ],
  about: ({ DBInstanceIdentifier: instance }) => ({ instance }),
  run: (input, call) =>
    withInstance(rds, call, input.DBInstanceIdentifier, async (instance) => {
      const { FinalDBSnapshotIdentifier: name, SkipFinalSnapshot: skips = false } = input
      if (skips === (name !== undefined)) {
        return invalidCombination(
          skips
            ? 'FinalDBSnapshotIdentifier can not be specified when SkipFinalSnapshot is enabled.'
            : 'FinalDBSnapshotIdentifier is required unless SkipFinalSnapshot is specified.',
        )
      }
      if (instance.shown['DeletionProtection'] === true) {
        return invalidCombination(
          'Cannot delete protected DB Instance, please disable deletion protection and try again.',
        )
      }
      const validated = ifGiven(name, (given) => checkIdentifier('FinalDBSnapshotIdentifier', given, SNAPSHOT_NAME_MAX))
      if (E.isLeft(validated)) return validated
      return answerWith(
        rds,
        await remove(rds, instance, name === undefined ? undefined : { name, tags: inheritedTags(instance) }),
      )
    }),
})
