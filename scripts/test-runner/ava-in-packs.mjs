import ava from 'ava'
import { chargeTo } from './processor-time.mjs'

/**
 * Replaces ava inside a pack, which runs the tests of several files in one process (scripts/test-runner/bundle-tests.mjs).
 *
 * The tests run serially, file by file, and each title is prefixed with its file's name. The `before` hooks of a file run with its first
 * test, and its `after.always` hooks before the first test of the next file. So a file has stopped its instances before the next file needs
 * their hosts.
 */

export { registerCompletionHandler } from 'ava'

/** The files whose `after.always` hooks have not run. */
const open = new Set()
let loading
let running

const addTo =
  (list) =>
  (...args) =>
    void loading[list].push(args)

export default Object.assign(addTo('concurrent'), {
  serial: addTo('serial'),
  before: addTo('before'),
  after: { always: addTo('after') },
  afterEach: { always: addTo('afterEach') },
})

const runHooks = async (hooks, t) => {
  for (const [hook] of hooks) await hook(t)
}

const close = async (file, t) => {
  if (!open.delete(file)) return
  await runHooks(file.after, t)
  chargeTo(file.source)
}

/** If a `before` hook fails, all tests of its file fail. */
const enter = async (file, t) => {
  const previous = running
  running = file
  if (previous !== file) await close(previous, t)
  await (file.prepared ??= runHooks(file.before, t))
}

/** `files`: the name and source of each file, and a function that imports it. */
export const runPack = async (files) => {
  // ava accepts no tests after it has started, so all files are imported first.
  for (const { name, source, load } of files) {
    loading = { name, source, serial: [], concurrent: [], before: [], after: [], afterEach: [] }
    open.add(loading)
    await load()
    chargeTo(source)
  }
  for (const file of open) {
    // As in ava, serial tests run first.
    for (const [title, run, ...args] of [...file.serial, ...file.concurrent]) {
      ava.serial(`${file.name} › ${title}`, async (t) => {
        t.teardown(() => runHooks(file.afterEach, t))
        await enter(file, t)
        return run(t, ...args)
      })
    }
  }
  ava.after.always(async (t) => {
    // With --match, some files have run no test, but may have started something on import.
    for (const file of [running, ...open]) await close(file, t)
  })
}
