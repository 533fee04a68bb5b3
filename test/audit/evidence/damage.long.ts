import test from 'ava'
import { sharedOwner } from '../../support/shared-instance.ts'
import { isNoticed, shareEvidence } from './damage-matrix.ts'
import { DAMAGES } from './stores.ts'

const evidenceFor = shareEvidence(sharedOwner(test))

for (const damage of DAMAGES) {
  test.serial(`${damage.title}: no reader vouches for a store with this damage`, async (t) => {
    const evidence = await evidenceFor(t)
    await isNoticed(t, evidence, damage, evidence.stores)
  })
}
