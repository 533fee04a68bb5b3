import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import test from 'ava'

/** ava loads this before each test file. It records the file's run time for scripts/test-times.mjs. */

const TESTS = fileURLToPath(new URL('../dist/tests', import.meta.url))
const TICKS_A_SECOND = 100

/** The processor time of this process and of the children that it waited for: fields 14 to 17 of proc_pid_stat(5). */
const processorSeconds = () => {
  if (!existsSync('/proc/self/stat')) return 0
  const fields = readFileSync('/proc/self/stat', 'latin1').split(') ').at(-1).split(' ')
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_A_SECOND
}

const file = relative(TESTS, fileURLToPath(test.meta.file)).replace('dist/', '').replace('.test.js', '')

process.on('exit', () => {
  const times = { file, seconds: process.uptime(), processorSeconds: processorSeconds() }
  appendFileSync(`${TESTS}/times.jsonl`, `${JSON.stringify(times)}\n`)
})
