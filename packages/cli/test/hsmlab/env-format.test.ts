import { parseEnv } from 'node:util'
import test from 'ava'
import { SH, spawnSync } from '@hsmlab/ports/programs'
import type { Variable } from '@hsmlab/instance'
import { type EnvFormat, envText } from '../../src/hsmlab/env-format.ts'

const VARIABLES: ReadonlyArray<Variable> = [
  { name: 'A', value: 'http://127.0.0.1:4580' },
  { name: 'B', value: '/home/My Name/a#b' },
  { name: 'C', value: "it's here" },
  { name: 'D', value: '$HOME `id` "x" \\n' },
  { name: 'E', value: 'two\nlines\nHSMLAB_END' },
  { name: 'F', value: '' },
]
const AS_GIVEN = Object.fromEntries(VARIABLES.map(({ name, value }) => [name, value]))

const lines = (format: Exclude<EnvFormat, 'json'>): string => envText(VARIABLES, format)

/** Reads the file like a runner of GitHub Actions ("Workflow commands for GitHub Actions"). */
const runnerReads = (file: string): Readonly<Record<string, string>> => {
  const read: Record<string, string> = {}
  const rest = file.split('\n')
  for (let line = rest.shift(); line !== undefined; line = rest.shift()) {
    const [, name = '', mark, tail = ''] = /^(\w+)(=|<<)(.*)$/.exec(line) ?? []
    read[name] = mark === '=' ? tail : rest.splice(0, rest.indexOf(tail)).join('\n')
    if (mark === '<<') rest.shift()
  }
  return read
}

test('a shell reads every value back unchanged, and executes none of them', (t) => {
  const script = `${lines('shell')}\nprintf '%s\\0' "$A" "$B" "$C" "$D" "$E" "$F"`
  const { stdout } = spawnSync(SH, ['-c', script])
  t.deepEqual(stdout.split('\0').slice(0, -1), Object.values(AS_GIVEN))
})

test('a GitHub Actions runner reads every value back unchanged', (t) => {
  t.deepEqual(runnerReads(lines('github')), AS_GIVEN)
})

test('dotenv readers read every value back unchanged, and plain values are not quoted', (t) => {
  t.deepEqual({ ...parseEnv(lines('dotenv')) }, AS_GIVEN)
  t.true(lines('dotenv').startsWith('A=http://127.0.0.1:4580\n'))
})

test('values are single-quoted with the escapes of fish and of PowerShell', (t) => {
  t.true(lines('fish').includes(`set -gx C 'it\\'s here'\nset -gx D '$HOME \`id\` "x" \\\\n'`))
  t.true(lines('powershell').includes(`$env:C = 'it''s here'\n$env:D = '$HOME \`id\` "x" \\n'`))
})
