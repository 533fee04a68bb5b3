import test from 'ava'
import { sharedOwner } from '../../support/shared-instance.ts'
import { inflict, isNoticed, names, shareEvidence } from './damage-matrix.ts'
import { alarmsIn, readAll, VERIFIERS } from './readers.ts'
import { BACKUPS, damageNamed } from './stores.ts'

/** A sample of the matrix in damage.long.ts. */

const evidenceFor = shareEvidence(sharedOwner(test))

for (const [hsm, title] of [
  ['replaced', 'remove the folder'],
  ['replaced', 'cut the last entry'],
  ['current', 'alter an entry'],
  ['current', 'roll back the folder'],
  ['current', 'swap the folder'],
] as const) {
  test.serial(`${title}: every reader notices this in the ${hsm} HSM that recorded an export`, async (t) => {
    const evidence = await evidenceFor(t)
    await isNoticed(t, evidence, damageNamed(title), [evidence[hsm]])
  })
}

test.serial('the readers notice a missing entry in the backups, and in the logs that list the HSMs', async (t) =>
  isNoticed(t, await evidenceFor(t), damageNamed('remove an entry'), [BACKUPS, 'controller', 'audit']),
)

test.serial('the verifiers name every other store if all of them are altered', async (t) => {
  const evidence = await evidenceFor(t)
  const stores = evidence.stores.filter((store) => store !== 'controller' && store !== 'audit')
  for (const store of stores) await inflict(evidence, store, damageNamed('alter an entry'))
  for (const { status, text } of await readAll(evidence.home, VERIFIERS)) {
    t.not(status, 0)
    t.deepEqual(
      stores.filter((store) => !names(alarmsIn(text).join('\n'), store)),
      [],
      text,
    )
  }
})
