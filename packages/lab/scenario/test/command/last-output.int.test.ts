import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { commands } from '../../src/command/commands.ts'

const evidenceOf = async (script: string) => {
  const runner = commands({ variables: {}, secrets: () => [], now: () => 0, signal: new AbortController().signal })
  const started = runner.start('program', [NODE, '-e', script], () => undefined)
  await started.ended
  return started.evidence()
}

test("Node's report of an uncaught error or an unhandled rejection proves a crash", async (t) => {
  const scripts = [
    'process.on("exit", () => console.log("bye")); throw new Error("no key")',
    'Promise.reject(Object.assign(new Error("no key"), { code: 1 }))',
    'throw "no key"',
  ]
  for (const script of scripts) t.deepEqual(await evidenceOf(script), { isUncaught: true }, script)
})

test('a logged stack, a version banner and the earlier crash of a child prove nothing', async (t) => {
  const child = 'child_process.spawnSync(process.execPath, ["-e", "throw 1"], { stdio: "inherit" })'
  const cases = [
    ['console.error(new Error("no key")); process.exit(1)', 'Error: no key'],
    ['console.error("Started\\nNode.js " + process.version); process.exit(1)', `Node.js ${process.version}`],
    [`${child}; console.error("stopping"); process.exit(1)`, 'stopping'],
    [child, `Node.js ${process.version}`],
  ] as const
  for (const [script, line] of cases) {
    const { isUncaught, lastOutput } = await evidenceOf(script)
    t.deepEqual([isUncaught, lastOutput?.at(-1)], [undefined, line], script)
  }
})
