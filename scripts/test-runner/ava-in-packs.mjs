import { pathToFileURL } from 'node:url'
import ava from 'ava'

/**
 * Replaces ava inside a pack, which runs the tests of several files in one process (pack.mjs).
 *
 * Tests and hooks run as with `ava --serial`, file by file, and each title is prefixed with its file's path. ava's own hooks would apply
 * to the whole pack. So the `before` hooks of a file run with its first test, and its `after` hooks with its last, and a file has stopped
 * its instances before the next file needs their hosts. A line `== PATH` tells the runner whose time follows.
 */

export { registerCompletionHandler } from 'ava'

const LISTS = ['serial', 'concurrent', 'before', 'beforeEach', 'afterEach', 'afterEachAlways', 'after', 'afterAlways']

/** The files whose `after` hooks have not run. */
const open = new Set()
let loading

const unsupported = (name) => () => {
  throw new Error(
    `${name} is not supported in test files that share a process. See "Start hsmlab in a test" in internals/testing.md.`,
  )
}

const declare = (list, entry) => {
  if (loading === undefined) throw new Error('Tests and hooks must be declared while their file is imported.')
  loading[list].push(entry)
}

const hookOf = (list) => {
  const add = (...all) => {
    const [run, ...args] = typeof all[0] === 'string' ? all.slice(1) : all
    declare(list, (t) => run(t, ...args))
  }
  return Object.assign(add, { skip: () => {} })
}

const declarerOf = (list) => {
  const add =
    (modifier) =>
    (title, run, ...args) => {
      // The test that looks for forgotten ones could be excluded itself.
      if (modifier === 'only' && process.env.CI) throw new Error(`CI runs all tests. Remove .only from "${title}".`)
      declare(list, { modifier, title, run, args })
    }
  const failing = unsupported('test.failing')
  return Object.assign(add(), {
    only: add('only'),
    skip: add('skip'),
    todo: add('todo'),
    failing: Object.assign(failing, { only: failing, skip: failing }),
    before: hookOf('before'),
    beforeEach: hookOf('beforeEach'),
    afterEach: Object.assign(hookOf('afterEach'), { always: hookOf('afterEachAlways') }),
    after: Object.assign(hookOf('after'), { always: hookOf('afterAlways') }),
  })
}

export default Object.defineProperty(
  Object.assign(declarerOf('concurrent'), { serial: declarerOf('serial'), macro: unsupported('test.macro') }),
  'meta',
  { get: unsupported('test.meta') },
)

/** Runs `hooks` until one fails, and then all of `always`. Returns the errors. */
const runHooks = async (t, hooks, always = []) => {
  const errors = []
  for (const [index, hook] of [...hooks, ...always].entries()) {
    try {
      if (errors.length === 0 || index >= hooks.length) await hook(t)
    } catch (error) {
      errors.push(error)
    }
  }
  return errors
}

/** Runs hooks before a test, and throws if one fails. They run in an attempt, so that their assertions do not count for the test. */
const prepare = async (t, hooks) => {
  if (hooks.length === 0) return
  const attempt = await t.try(async (inHook) => {
    inHook.teardown = () => inHook.fail('`t.teardown()` is not allowed in hooks')
    const errors = await runHooks(inHook, hooks)
    t.context = inHook.context
    if (errors.length > 0) throw errors[0]
    inHook.pass()
  })
  if (attempt.passed) attempt.discard({ retainLogs: true })
  else attempt.commit()
}

const runTest = async (t, file, { run, args }) => {
  if (!file.isStarted) {
    file.isStarted = true
    console.error(`== ${file.source}`)
    await prepare(t, file.before).finally(() => (file.context = t.context))
    file.isPrepared = true
  }
  if (!file.isPrepared) throw new Error('A `before` hook of this file has failed.')
  t.context = typeof file.context === 'object' && file.context !== null ? { ...file.context } : file.context
  // ava would store the snapshots of all packs in one file.
  t.snapshot = unsupported('t.snapshot')
  await prepare(t, file.beforeEach)
  return run(t, ...args)
}

const close = (t, file) => {
  open.delete(file)
  t.context = file.context
  // ava runs the `after` hooks even if a serial test has failed.
  return runHooks(t, file.isPrepared ? file.after : [], file.afterAlways)
}

export const runPack = async (sources) => {
  // ava accepts no tests after it has started, so all files are imported first.
  for (const source of sources) {
    open.add((loading = { source, context: {}, ...Object.fromEntries(LISTS.map((list) => [list, []])) }))
    console.error(`== ${source}`)
    await import(pathToFileURL(source).href).catch((error) =>
      declare('serial', {
        modifier: 'only',
        title: 'the file can be imported',
        run: () => Promise.reject(error),
        args: [],
      }),
    )
  }
  loading = undefined
  let current
  for (const file of open) {
    // As in ava, serial tests run first, and `only` applies to its own file.
    const all = [...file.serial, ...file.concurrent]
    const wanted = all.some(({ modifier }) => modifier === 'only') ? 'only' : undefined
    for (const { modifier, title, run } of all) {
      if (modifier === 'todo') ava.todo(`${file.source} › ${title}`)
      else if (modifier !== wanted) ava.skip(`${file.source} › ${title}`, run)
    }
    const tests = all.filter(({ modifier }) => modifier === wanted)
    for (const test of tests) {
      ava.serial(`${file.source} › ${test.title}`, (t) => {
        current = { file, isLast: test === tests.at(-1) }
        return runTest(t, file, test)
      })
    }
  }
  ava.afterEach.always('a hook', async (t) => {
    const { file, isLast } = current
    const errors = file.isPrepared ? await runHooks(t, t.passed ? file.afterEach : [], file.afterEachAlways) : []
    if (isLast) errors.push(...(await close(t, file)))
    if (errors.length > 0) throw errors[0]
  })
  ava.after.always(async (t) => {
    // With --match, the last test of a file may not have run.
    const errors = []
    for (const file of open) errors.push(...(await close(t, file)))
    if (errors.length > 0) throw errors[0]
  })
}
