import type { CryptoEngine } from '../../engine.ts'
import type { Assertions, Test } from '../test-face.ts'
import type { Check } from './check.ts'
import type { WycheproofFile } from './file.ts'
import { WYCHEPROOF_FILES } from './files.ts'

/** How many tests a file has, and how many of them the engine was tested with. */
export type WycheproofCount = Readonly<{ tests: number; checked: number }>

/** Selects every `oneIn`-th test, starting at offset `from`. */
export type WycheproofShare = Readonly<{ oneIn: number; from: number }>

/** Files up to this length are always checked whole. */
const SHORT_FILE_TESTS = 100

const WHOLE: WycheproofShare = { oneIn: 1, from: 0 }

const isWhole = (file: WycheproofFile, share: WycheproofShare): boolean =>
  share.oneIn === 1 || file.testGroups.reduce((sum, { tests }) => sum + tests.length, 0) <= SHORT_FILE_TESTS

const mistakes = async (
  engine: CryptoEngine,
  file: WycheproofFile,
  check: Check | undefined,
  { oneIn, from }: WycheproofShare,
) => {
  const wrong: Array<string> = []
  let tests = 0
  let checked = 0
  for (const group of file.testGroups) {
    for (const test of group.tests) {
      tests++
      if (tests % oneIn !== from % oneIn) continue
      const verdict = await check?.(engine, group, test)
      if (verdict === undefined) continue
      checked++
      const isWrong = test.result !== 'acceptable' && verdict !== (test.result === 'valid')
      if (isWrong) wrong.push(`${test.tcId} is ${test.result}`)
    }
  }
  return { wrong, count: { tests, checked } }
}

export type WycheproofOptions = Readonly<{
  /** Reads a file by its name without `_test.json`. If the file is missing, the test reports that it was skipped. */
  read: (name: string) => WycheproofFile | undefined
  /** The files to check. Default: all. */
  names?: ReadonlyArray<string>
  /** The share of a long file to check. Default: all tests. */
  share?: WycheproofShare
  /** For a caller that records the results of files that are checked whole. */
  counted?: (t: Assertions, name: string, count: WycheproofCount) => void
}>

/** Project Wycheproof's vectors (C2SP/wycheproof, Apache-2.0), read in place. */
export const wycheproofContract = (test: Test, engine: CryptoEngine, options: WycheproofOptions): void => {
  const { read, names = [...WYCHEPROOF_FILES.keys()], share = WHOLE, counted } = options
  for (const name of names) {
    test(`Wycheproof ${name}: the ${engine.name} engine accepts valid cases and rejects invalid ones`, async (t) => {
      const file = read(name)
      const plan = WYCHEPROOF_FILES.get(name)
      if (file === undefined || plan === undefined) {
        t.log('left out: HSMLAB_VECTORS names no folder with these vectors')
        t.pass()
        return
      }
      const whole = isWhole(file, share)
      const { wrong, count } = await mistakes(engine, file, plan.check, whole ? WHOLE : share)
      t.deepEqual(wrong, [])
      if (!whole) return
      t.is(plan.check === undefined, count.checked === 0, 'nothing of the file was checked')
      counted?.(t, name, count)
    })
  }
}
