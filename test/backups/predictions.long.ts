import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { checkPrediction } from './predictions.ts'
import { type Case, runCases } from './run-cases.ts'

const ROUNDS = 4
/** In a short history, no change hides another. A long one has several changes of the same user or key. */
const LENGTHS = [
  { before: 6, after: 6 },
  { before: 15, after: 15 },
  { before: 40, after: 10 },
  { before: 10, after: 40 },
  { before: 40, after: 40 },
]

test('show predicts what clients find after --replace, for many random histories', async (t) => {
  const counts = new Map<string, number>()
  const cases = Array.from({ length: ROUNDS })
    .flatMap(() => LENGTHS)
    .map((lengths, index): Case => {
      const seed = `${SEED}/${index}`
      return [
        `seed ${seed}`,
        async (owner) => {
          const sentences = await checkPrediction(owner, seed, lengths)
          for (const kind of sentences.map((each) => each.split(' ', 2).join(' ')))
            counts.set(kind, (counts.get(kind) ?? 0) + 1)
          return `${sentences.length} effects`
        },
      ]
    })
  await runCases(t, cases)
  t.log(Object.fromEntries([...counts].toSorted(([a], [b]) => a.localeCompare(b))))
})
