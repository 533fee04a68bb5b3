import { once } from 'node:events'
import test from 'ava'
import { EXERCISES } from '@hsmlab/learn/exercises'
import { NODE } from '@hsmlab/ports/programs'
import { runScenario } from '../faults/scenarios-setup.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { until } from '../support/until.ts'
import { bin, startInstance } from '../support/instance.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/**
 * The messages of bash, hsmlab, cloudhsm-cli and aws for a mistyped command. The exit status is no help, because some steps are meant to
 * fail.
 */
const MISTYPED = /command not found|syntax error|^error: |^usage: /im

/** A command that runs until it is stopped gets its own terminal. */
const asTyped = (command: string): string =>
  command.includes('while [ $failures')
    ? `( ${command} ) > signed.txt &\nuntil grep -q signature signed.txt; do sleep 1; done`
    : command

for (const { name, steps, own } of EXERCISES) {
  test.serial(`the commands of ${name} complete all its steps`, async (t) => {
    if (!hasTools(t, 'aws', 'openssl', 'bash')) return
    const instance = await startInstance(t, { permanent: true })
    const options = { cwd: instance.folder, env: { ...process.env, HSMLAB_DATA: instance.data } }
    if (own !== undefined) t.teardown(() => run(NODE, [bin('hsmlab'), 'down', '--data', own.folder], options))
    const learning = launch(NODE, [bin('hsmlab'), 'learn', name], options)
    t.teardown(() => killGroup(learning))
    const ended = once(learning, 'close')
    let output = ''
    learning.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
    const waitFor = (text: string) =>
      until(
        async () => output,
        (all) => all.includes(text),
      )
    const [useInstance] = /eval .*/.exec(await waitFor('○')) ?? []

    // One shell for all steps: later ones use the variables of earlier ones.
    const shell = launch(toolOf(t, 'bash'), [], options)
    t.teardown(() => killGroup(shell))
    let stderr = ''
    shell.stdout.resume()
    shell.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()))
    const closed = once(shell, 'exit')
    shell.stdin.write(`${PROGRAMS_ON_PATH}\n${useInstance}\n`)
    for (const { title, command, look = '' } of steps) {
      shell.stdin.write(`{\n${asTyped(command)}\n${look}\n} < /dev/null\n`)
      await waitFor(`  ${title}  `)
    }
    t.deepEqual(await ended, [0, null])
    t.regex(output, /All steps are done/)
    shell.stdin.end()
    await closed
    t.notRegex(stderr, MISTYPED)
  })
}

/** A scenario that performs the actions that three exercises wait for, but with its own keys. */
const LOOK_ALIKE = `name: look-alike
duration: 8s
load: [{ name: signers, kind: sign-p256, rate: 20/s }]
timeline:
  - { at: 0s, do: create-hsm, zone: us-east-1a }
  - { at: 4s, fault: kill-az, zone: us-east-1b, for: 2s }
  - { at: 4s, fault: kill-az, zone: us-east-1c, for: 2s }
`

test.serial('neither the ready-made cluster nor a scenario completes a step', async (t) => {
  if (!hasTools(t, 'bash')) return
  const instance = await startInstance(t, { permanent: true })
  const begun = async (): Promise<ReadonlyArray<string>> => {
    const { exercises } = await instance.asked<{ exercises: Array<{ name: string; done: number }> }>('learn')
    return exercises.filter(({ done }) => done > 0).map(({ name, done }) => `${name} ${done}`)
  }
  t.deepEqual(await begun(), [])
  const first = EXERCISES.filter(({ name }) => name === 'sign-a-file' || name === 'restore-a-backup')
  const script = [PROGRAMS_ON_PATH, ...first.map(({ steps }) => steps[0]?.command)].join('\n')
  await run(toolOf(t, 'bash'), ['-ec', script], { cwd: instance.folder, env: instance.env })
  const own = ['sign-a-file 2', 'restore-a-backup 1']
  t.deepEqual(await begun(), own)

  const { report } = await runScenario(t, instance, LOOK_ALIKE)
  t.true(report.clients.some(({ calls, failed }) => calls > failed))
  t.deepEqual(await begun(), own)
})
