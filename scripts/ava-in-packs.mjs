import ava from 'real-ava'

/**
 * Replaces ava inside a pack, which runs the tests of several files in one process (scripts/bundle-tests.mjs). Each title is prefixed with
 * its file name, and the tests run serially.
 */

const declarations = []
let file = ''

const test = (title, ...rest) => {
  const whole = `${file} › ${title}`
  declarations.push(() => ava.serial(whole, ...rest))
}
const before = (hook) => void declarations.push(() => ava.before(hook))
const always = (hook) => void declarations.push(() => ava.after.always(hook))

export default Object.assign(test, { serial: test, before, after: { always } })

/** `files`: file names and the functions that import them. ava accepts no tests after it has started, so all files are imported first. */
export const runPack = async (files) => {
  for (const [name, load] of files) {
    file = name
    await load()
  }
  for (const declare of declarations) declare()
}
