import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { leaveOut, requireProgram, spawn, spawnSync } from '@hsmlab/ports/programs'
import { hsmlab } from '../support/run-hsmlab.ts'

/** The text that is typed before Tab, and the expected completions. */
const TYPED = [
  ['env --form\tgi\t', 'env --format github'],
  ['env --format=gi\t', 'env --format=github'],
  ['chaos kill-a\t', 'chaos kill-az'],
  ['up --iam my\t', 'up --iam my iam.json'],
  ['chaos run my\t', 'chaos run my iam.json'],
  ['audit ver\t--js\t', 'audit verify --json'],
] as const

test('bash completes commands, options, their values and files, without calling hsmlab', async (t) => {
  const [bash, script] = [requireProgram(t, 'bash'), requireProgram(t, 'script')]
  if (bash === undefined || script === undefined) return
  // `script` may be installed in a container without terminals.
  if (spawnSync(script, ['-qec', 'true', '/dev/null']).status !== 0) return leaveOut(t, 'there is no terminal', true)
  const folder = temporaryFolder(t)
  const { output: completion } = await hsmlab(folder, 'completion bash')
  writeFileSync(join(folder, 'my iam.json'), '')
  // The script is read twice, as when a shell profile is reloaded.
  const profile = `${completion}${completion}PS1='READY '\nhsmlab() { echo "called: $*"; }\n`
  writeFileSync(join(folder, '.profile'), profile)
  const shell = spawn(script, ['-qec', `${bash} --noprofile --rcfile .profile -i`, '/dev/null'], {
    cwd: folder,
    env: { ...process.env, TERM: 'dumb' },
  })
  t.teardown(() => shell.kill())
  const left = [...TYPED.map(([keys]) => `hsmlab ${keys}\n`), 'exit\n']
  let shown = ''
  shell.stdout.on('data', (chunk: Buffer) => {
    shown += chunk.toString()
    // Types the next line when the shell shows its prompt.
    if (shown.split('READY ').length > TYPED.length + 2 - left.length) shell.stdin.write(left.shift() ?? '')
  })
  await new Promise((resolve) => shell.once('exit', resolve))
  t.deepEqual(
    [...shown.matchAll(/^called: (.*?)\r?$/gm)].map(([, args]) => args),
    TYPED.map(([, args]) => args),
  )
})

test('the completion script of each shell is valid and contains the commands and options of the help', async (t) => {
  const folder = temporaryFolder(t)
  for (const shell of ['bash', 'zsh', 'fish']) {
    const { code, output } = await hsmlab(folder, `completion ${shell}`)
    t.is(code, 0)
    for (const word of ['kill-az', 'lose-feed', 'log-level', 'allow-hsm1', 'github']) {
      t.true(output.includes(word), `${shell}: ${word}`)
    }
    const program = requireProgram(t, shell)
    if (program === undefined) continue
    writeFileSync(join(folder, shell), output)
    t.is(spawnSync(program, ['-n', join(folder, shell)]).stderr, '')
  }
  t.regex((await hsmlab(folder, 'completion tcsh')).errors, /Allowed choices are bash, zsh, fish/)
})
