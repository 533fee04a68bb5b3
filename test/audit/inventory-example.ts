/** Runs examples/key-inventory, kills it, and compares its database with the commands. */
import { once } from 'node:events'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import type { ClusterContents } from '@hsmlab/audit'
import { NODE } from '@hsmlab/ports/programs'
import type { Home, Instance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { randomInt } from '../support/seeded.ts'
import { eventsOf } from './event-ledger.ts'

type Target = Home & Pick<Instance, 'env'>

const EXAMPLE = join(root, 'examples/key-inventory/inventory.mts')
const TYPES =
  'KeyGenerated,KeyPairGenerated,KeyCreated,KeyInserted,KeyChanged,KeyDeleted,HsmZeroized,HsmDeleted,HsmReplacementStarted'

/** Starts the example, and sends SIGKILL at a random moment of the next `millisMax` after its first output. */
export const killInventory = async (t: ExecutionContext, { env, file }: Target, millisMax: number): Promise<void> => {
  const child = launch(NODE, [EXAMPLE, '--follow', file('inventory.db')], { env })
  const [exited, errors] = [once(child, 'exit'), child.stderr.toArray()]
  // Some kills hit the start, and the catching up.
  await Promise.race([once(child.stdout, 'data'), sleep(randomInt(2 * millisMax))])
  await sleep(randomInt(millisMax))
  killGroup(child)
  t.deepEqual(await exited, [null, 'SIGKILL'], (await errors).join(''))
}

/** Lets the example catch up. Returns the number of its events. */
export const compareInventory = async (t: ExecutionContext, target: Target): Promise<number> => {
  const { status, text } = await run(NODE, [EXAMPLE, target.file('inventory.db')], { env: target.env })
  t.is(status, 0, text)
  using db = new DatabaseSync(target.file('inventory.db'), { readOnly: true })
  const rows = (query: string): ReadonlyArray<string> =>
    db
      .prepare(query)
      .all()
      .map((row) => Object.values(row).join(' '))
  const listed = await eventsOf(t, target, '--log', 'hsm,controller', '--type', TYPES)
  const byLog = (lines: ReadonlyArray<string>) => Object.groupBy(lines, (line) => line.split(':')[0] ?? '')
  t.deepEqual(
    byLog(rows('SELECT point, type, text FROM history')),
    byLog(listed.map((each) => `${each.point} ${each.type} ${each.text}`)),
  )
  const { contents } = await target.asked<Readonly<{ contents: ReadonlyArray<ClusterContents> }>>('replay')
  const replayed = contents.flatMap(({ clusterId, hsmIds, keys }) =>
    keys.map(({ id, fields: { label, algorithm, owner } }) =>
      [clusterId, id, label, algorithm, owner, hsmIds.length].join(' '),
    ),
  )
  t.true(replayed.length > 0)
  t.deepEqual(rows('SELECT * FROM keys').toSorted(), replayed.toSorted())
  return listed.length
}
