import * as E from 'fp-ts/lib/Either.js'
import type { Operation, Outcome } from '@hsmlab/aws-front'
import { reboot, start, stop } from '../lifecycle/power.ts'
import { checkIdentifier, SNAPSHOT_NAME_MAX } from '../refusals.ts'
import { askAboutInstance, askAboutSnapshot, withInstance } from '../resources/find.ts'
import type { Instance } from '../state/state.ts'
import { answerWith } from './instance-description.ts'
import type { StartDBInstanceResult, StopDBInstanceMessage } from './model.ts'
import type { Input, Rds, Rows } from './rows.ts'
import { inheritedTags } from './snapshot-rows.ts'

type Power = 'RebootDBInstance' | 'StartDBInstance' | 'StopDBInstance'

export const powerRows = (rds: Rds): Rows<Power> => {
  const row = <Name extends Power>(
    operation: Name,
    run: (instance: Instance, input: Input<Name>) => Promise<Outcome<Instance>>,
  ): Operation<Input<Name>, StartDBInstanceResult> => ({
    asks: ({ DBInstanceIdentifier: name, DBSnapshotIdentifier: snapshot }: StopDBInstanceMessage, call) => [
      askAboutInstance(rds, operation, call, name),
      ...(snapshot === undefined ? [] : [askAboutSnapshot(rds, operation, call, snapshot)]),
    ],
    about: ({ DBInstanceIdentifier: instance }) => ({ instance }),
    run: (input, call) =>
      withInstance(rds, call, input.DBInstanceIdentifier, async (instance) =>
        answerWith(rds, await run(instance, input)),
      ),
  })
  return {
    // After its key was unusable, an instance must be started by the customer.
    StartDBInstance: row('StartDBInstance', (instance) => start(rds, instance, ['stopped', 'key-away'])),
    RebootDBInstance: row('RebootDBInstance', (instance) => reboot(rds, instance)),
    StopDBInstance: row('StopDBInstance', async (instance, { DBSnapshotIdentifier: name }) => {
      if (name === undefined) return stop(rds, instance)
      const validated = checkIdentifier('DBSnapshotIdentifier', name, SNAPSHOT_NAME_MAX)
      return E.isLeft(validated) ? validated : stop(rds, instance, { name, tags: inheritedTags(instance) })
    }),
  }
}
