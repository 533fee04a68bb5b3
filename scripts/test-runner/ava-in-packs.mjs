import ava from 'ava'

/**
 * Replaces ava inside a pack, which runs the tests of several files in one process (scripts/test-runner/bundle-tests.mjs).
 *
 * The tests run serially, file by file, and each title is prefixed with its file's path. The `before` hooks of a file run with its first
 * test, and its `after.always` hooks with its last. So a file has stopped its instances before the next file needs their hosts. A line
 * `== PATH` tells the runner whose time follows.
 */

export { registerCompletionHandler } from 'ava'

/** The files whose `after.always` hooks have not run. */
const open = new Set()
let loading

const addTo =
  (list) =>
  (...args) =>
    void loading[list].push(args)

const declarerOf = (list) => {
  const add =
    (modifier) =>
    (title, run, ...args) => {
      // The test that looks for forgotten ones could be excluded itself.
      if (modifier === 'only' && process.env.CI) throw new Error(`CI runs all tests. Remove .only from "${title}".`)
      loading[list].push({ modifier, title, run, args })
    }
  return Object.assign(add(), { only: add('only'), skip: add('skip'), todo: add('todo') })
}

export default Object.assign(declarerOf('concurrent'), {
  serial: declarerOf('serial'),
  before: addTo('before'),
  after: { always: addTo('after') },
  afterEach: { always: addTo('afterEach') },
})

const runHooks = async (hooks, t) => {
  for (const [hook] of hooks) await hook(t)
}

const close = async (file, t) => {
  if (open.delete(file)) await runHooks(file.after, t)
}

/** `files`: the path of each file, and a function that imports it. */
export const runPack = async (files) => {
  // ava accepts no tests after it has started, so all files are imported first.
  for (const [source, load] of files) {
    open.add((loading = { source, serial: [], concurrent: [], before: [], after: [], afterEach: [] }))
    console.error(`== ${source}`)
    await load().catch((error) =>
      loading.serial.push({
        modifier: 'only',
        title: 'the file can be imported',
        run: () => Promise.reject(error),
        args: [],
      }),
    )
  }
  for (const file of open) {
    // As in ava, serial tests run first, and `only` applies to its own file.
    const all = [...file.serial, ...file.concurrent]
    const wanted = all.some(({ modifier }) => modifier === 'only') ? 'only' : undefined
    for (const { modifier, title, run } of all) {
      if (modifier === 'todo') ava.todo(`${file.source} › ${title}`)
      else if (modifier !== wanted) ava.skip(`${file.source} › ${title}`, run)
    }
    const tests = all.filter(({ modifier }) => modifier === wanted)
    for (const [index, { title, run, args }] of tests.entries()) {
      ava.serial(`${file.source} › ${title}`, async (t) => {
        if (index === tests.length - 1) t.teardown(() => close(file, t))
        t.teardown(() => runHooks(file.afterEach, t))
        if (file.prepared === undefined) console.error(`== ${file.source}`)
        // If a `before` hook fails, all tests of its file fail.
        await (file.prepared ??= runHooks(file.before, t))
        return run(t, ...args)
      })
    }
  }
  ava.after.always(async (t) => {
    // With --match, the last test of a file may not have run.
    for (const file of open) await close(file, t)
  })
}
