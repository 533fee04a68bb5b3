import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { ACTION_COUNT } from './histories.ts'
import { checkPrediction } from './predictions.ts'

test('show predicts what clients find after --replace, for all actions in a random order', async (t) => {
  await t.notThrowsAsync(checkPrediction(t, String(SEED), { before: 4, after: ACTION_COUNT }))
})
