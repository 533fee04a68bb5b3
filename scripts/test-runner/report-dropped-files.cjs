/**
 * The runner loads this into each Node process of a test. It reports a file that was dropped while it was open as a bug, which fails the
 * test's process (fail-on-bugs.mjs).
 *
 * Node notices such a file only at a garbage collection, so the result would depend on luck.
 * This script collects the garbage at the exit, and names the code that opened the file. It does not catch Node's own error.
 */

const fs = require('node:fs')

/** A weak reference to each open file, and the stack of its opening. */
const opened = new Map()

const report = (reference) => {
  const stack = opened.get(reference)
  const { HSMLAB_BUG_FILE: path = '' } = process.env
  if (opened.delete(reference) && path !== '') fs.appendFileSync(path, `${stack}\n`)
}
const collected = new FinalizationRegistry(report)

const { open } = fs.promises
fs.promises.open = async (path, ...rest) => {
  // An error that is kept would keep the objects in its stack alive.
  const { stack } = new Error(`${String(path)} was dropped while it was open. It was opened`)
  const file = await open(path, ...rest)
  const reference = new WeakRef(file)
  opened.set(reference, stack)
  collected.register(file, reference)
  return file.once('close', () => opened.delete(reference))
}

process.on('exit', () => {
  if (opened.size === 0) return
  require('node:v8').setFlagsFromString('--expose-gc')
  require('node:vm').runInNewContext('gc')()
  for (const reference of opened.keys()) if (reference.deref() === undefined) report(reference)
})
