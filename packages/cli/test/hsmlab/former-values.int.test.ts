import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { requireProgram, spawnSync } from '@hsmlab/ports/programs'
import { envText } from '../../src/hsmlab/env-format.ts'
import { FORMER_VALUES } from '../../src/hsmlab/former-values.ts'

type Values = Readonly<Record<string, string>>

const FIRST = { PLAIN: 'one', ODD: 'one', EMPTY: 'one', LOCAL: 'one', NEW: 'one', REMOVED: '' }
const SECOND = { PLAIN: 'two', NEW: 'two', LATER: 'two' }
const BEFORE = {
  NOTE: 'x LOCAL=y',
  PLAIN: 'own',
  ODD: `it's "$HOME" \`id\` * \\n\n LOCAL=x é`,
  EMPTY: '',
  REMOVED: 'own',
  LATER: 'own',
}

const output = (format: 'shell' | 'fish' | 'powershell' | 'cmd', values: Values, environment: Values = {}) =>
  `${FORMER_VALUES[format]?.save(Object.keys(values), environment)}\n${envText(
    Object.entries(values).map(([name, value]) => ({ name, value })),
    format,
  )}`

const posix = (load: (file: string) => string) => ({
  format: 'shell' as const,
  load,
  start: 'set -eu; LOCAL="not exported"',
  show: 'echo "$LOCAL"; env | sort; echo "=="',
})
const QUOTED = posix((file) => `eval "$(cat ${file})"`)
const FISH = {
  format: 'fish' as const,
  load: (file: string) => `cat ${file} | source`,
  start: 'set -g LOCAL not exported; set -e -g PLAIN; set -Ux PLAIN own; set -Ux REMOVED universal',
  show: 'count $LOCAL; set -qg PLAIN; echo $status; env | sort; echo "=="',
}

const SHELLS = [
  ['sh', 'sh', QUOTED],
  ['bash', 'bash', QUOTED],
  ['zsh', 'zsh', QUOTED],
  ['bash with an unquoted eval', 'bash', posix((file) => `eval $(cat ${file})`)],
  ['bash with another IFS', 'bash', { ...QUOTED, start: `${QUOTED.start}; IFS=_` }],
  ['fish', 'fish', FISH],
] as const

for (const [title, name, { format, load, start, show }] of SHELLS) {
  test(`${title} gets every variable back after two calls of env, and a second restore changes nothing`, (t) => {
    const program = requireProgram(t, name)
    if (program === undefined) return
    const cwd = temporaryFolder(t)
    writeFileSync(join(cwd, 'first'), output(format, FIRST))
    writeFileSync(join(cwd, 'second'), output(format, SECOND))
    writeFileSync(join(cwd, 'restore'), FORMER_VALUES[format]?.restore({}) ?? '')
    const steps = [start, show, load('first'), load('second'), show, load('restore'), show, load('restore'), show]
    const env = { PATH: process.env['PATH'], HOME: cwd, ...BEFORE }
    const { stdout, stderr } = spawnSync(program, ['-c', steps.join('\n')], { cwd, env })
    t.is(stderr, '')
    const [before, during = '', after, again] = stdout.split('==\n')
    for (const line of ['PLAIN=two', 'ODD=one', 'LOCAL=one', 'LATER=two'])
      t.true(during.split('\n').includes(line), line)
    t.notRegex(during, /^REMOVED=./m)
    t.is(after, before)
    t.is(again, before)
  })
}

test("only cmd's lines contain a former value, and they restore it after two calls of env", (t) => {
  const before = { PLAIN: 'a "b" & %c%', REMOVED: 'made-up-secret', LATER: 'own' }
  for (const format of ['shell', 'fish', 'powershell'] as const)
    t.notRegex(output(format, FIRST, before), /made-up-secret/)
  const applied = (environment: Values, text = ''): Values => {
    const changes = Object.fromEntries([...text.matchAll(/^set "(\w+)=(.*)"$/gm)].map((line) => line.slice(1)))
    return Object.fromEntries(Object.entries<string>({ ...environment, ...changes }).filter(([, value]) => value))
  }
  const first = applied(before, output('cmd', FIRST, before))
  const second = applied(first, output('cmd', SECOND, first))
  t.like(second, { ...SECOND, REMOVED: undefined })
  t.deepEqual(applied(second, FORMER_VALUES.cmd?.restore(second)), before)
})
