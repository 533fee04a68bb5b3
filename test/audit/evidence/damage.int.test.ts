import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { drawFrom } from '../../event-log/damage-oracle.ts'
import { sharedOwner } from '../../support/shared-instance.ts'
import { isNoticed, shareEvidence } from './damage-matrix.ts'
import { BACKUPS, damageNamed, DAMAGES } from './stores.ts'

/** A sample of the matrix in damage.long.ts. */

const evidenceFor = shareEvidence(sharedOwner(test))

for (const title of [
  'remove the folder',
  'alter an entry',
  'cut the last entry',
  'roll back the folder',
  'swap the folder',
]) {
  test.serial(`${title}: every reader notices this in the HSMs that recorded an export`, async (t) => {
    const evidence = await evidenceFor(t)
    await isNoticed(t, evidence, damageNamed(title), [evidence.replaced, evidence.current])
  })
}

test.serial('the verifiers notice missing and altered backups', async (t) => {
  for (const title of ['remove the database', 'remove an entry', 'alter an entry'])
    await isNoticed(t, await evidenceFor(t), damageNamed(title), [BACKUPS])
})

test.serial(`the readers notice a random damage in each store (seed ${SEED})`, async (t) => {
  const evidence = await evidenceFor(t)
  const draw = drawFrom(`${SEED}`)
  for (const store of evidence.stores) {
    const damages = DAMAGES.filter(({ appliesTo }) => appliesTo(store))
    const damage = damages[draw(damages.length)]!
    await isNoticed(t, evidence, damage, [store])
  }
})
