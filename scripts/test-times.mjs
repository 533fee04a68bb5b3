import { existsSync, readFileSync } from 'node:fs'

/** Prints the time of each file of the last `npm test`, slowest first. Usage: node scripts/test-times.mjs [COUNT] */

const TIMES = new URL('../dist/tests/times.jsonl', import.meta.url)
if (!existsSync(TIMES)) {
  console.error('No times were noted. Type: npm test')
  process.exit(1)
}

const [count = Infinity] = process.argv.slice(2).map(Number)
const files = readFileSync(TIMES, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))
  .sort((a, b) => b.processorSeconds - a.processorSeconds)
const sum = (member) => files.reduce((total, file) => total + file[member], 0)
const all = { file: `all ${files.length} files`, seconds: sum('seconds'), processorSeconds: sum('processorSeconds') }

const column = (seconds) => `${seconds.toFixed(1)} s`.padStart(10)
console.log(' processor      clock')
for (const { file, seconds, processorSeconds } of [...files.slice(0, count), all]) {
  console.log(`${column(processorSeconds)} ${column(seconds)}  ${file}`)
}
