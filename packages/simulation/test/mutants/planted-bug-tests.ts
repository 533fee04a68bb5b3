import type { TestFn } from 'ava'
import { detectMutant } from './noticed.ts'
import { PLANTED_BUGS, SEEDS_MAX } from './planted-bugs.ts'

type PlantedBug = (typeof PLANTED_BUGS)[number]

/** `npm run test:rest` plants one bug for each promise. `npm run test:long` plants the others. */
export const isFirstOfItsPromise = (bug: PlantedBug): boolean =>
  bug === PLANTED_BUGS.find(({ promise }) => promise === bug.promise)

/** Declares a test for each of the chosen bugs. */
export const plantedBugTests = (test: TestFn, isChosen: (bug: PlantedBug) => boolean): void => {
  for (const { title, promise, first, mutant } of PLANTED_BUGS.filter(isChosen)) {
    test.serial(`${title} is detected within ${SEEDS_MAX} seeds`, async (t) => {
      const { seed, promises, what } = await detectMutant(mutant, first, SEEDS_MAX)
      t.log(`seed ${seed}: ${what}`)
      t.true(promises.includes(promise), promises.join(', '))
    })
  }
}
