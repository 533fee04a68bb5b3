import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { findAbove, packageVersion } from '@hsmlab/adapter-node/local'
import { NODE, type Program, requireProgram, spawn, spawnSync } from '@hsmlab/ports/programs'
import { readyMadeCluster, runningOn } from '../support/instance.ts'

const BIN = findAbove(import.meta.url, 'packages/cli/bin/cloudhsm-cli.mjs')

/** Runs the real program in a pseudo terminal (`script` of util-linux). */
const onTerminal = (t: ExecutionContext, script: Program, data: string, args: ReadonlyArray<string>) => {
  const command = [process.execPath, BIN, ...args].join(' ')
  const child = spawn(script, ['-qefc', command, '/dev/null'], {
    env: { ...process.env, HSMLAB_DATA: data, TERM: 'xterm' },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  t.teardown(() => child.kill('SIGKILL'))
  let screen = ''
  let seen = 0
  let look = (): void => {}
  child.stdout?.on('data', (chunk: Buffer) => {
    screen += chunk.toString('utf8')
    look()
  })
  const ended = new Promise<number | null>((resolve) => child.on('exit', resolve))
  return {
    type: (text: string) => child.stdin?.write(text),
    /** Resolves when `text` appears in the new output. */
    sees: (text: string) =>
      new Promise<void>((resolve) => {
        look = () => {
          const at = screen.indexOf(text, seen)
          if (at < 0) return
          seen = at + text.length
          look = () => {}
          resolve()
        }
        look()
      }),
    screen: () => screen,
    ended,
  }
}

/** A test in a pseudo terminal. */
const terminalTest = (title: string, run: (t: ExecutionContext, script: Program) => Promise<void>): void =>
  test(title, async (t) => {
    const script = requireProgram(t, 'script')
    if (script !== undefined) await run(t, script)
  })

terminalTest('a user logs in at a hidden password prompt and quits', async (t, script) => {
  const { data } = await runningOn(t, [readyMadeCluster()])
  const person = onTerminal(t, script, data, ['interactive'])
  await person.sees('aws-cloudhsm > ')
  person.type('login --username user1 --role crypto-user\r')
  await person.sees('Enter password: ')
  person.type('password1\r')
  await person.sees('"error_code": 0')
  await person.sees('aws-cloudhsm > ')
  person.type('quit\r')
  t.is(await person.ended, 0)
  t.notRegex(person.screen(), /password1/)
})

terminalTest('with several clusters the prompt shows the logged-in user of each', async (t, script) => {
  const { data } = await runningOn(t, [readyMadeCluster(), readyMadeCluster('cluster-bbbbbbbbbbb')])
  const person = onTerminal(t, script, data, ['interactive'])
  await person.sees('aws-cloudhsm > ')
  person.type('login --username user1 --role crypto-user --password password1 --cluster-id cluster-bbbbbbbbbbb\r')
  await person.sees('user1@cluster-bbbbbbbbbbb > ')
  person.type('\x04')
  t.is(await person.ended, 0)
})

terminalTest('a mismatched password confirmation creates no user', async (t, script) => {
  const cluster = readyMadeCluster()
  const { data } = await runningOn(t, [cluster])
  const person = onTerminal(t, script, data, ['interactive'])
  await person.sees('aws-cloudhsm > ')
  person.type('login --username admin --role admin --password password1\r')
  await person.sees('"error_code": 0')
  await person.sees('aws-cloudhsm > ')
  person.type('user create --username bob --role crypto-user\r')
  await person.sees('Enter password: ')
  person.type('password2\r')
  await person.sees('Confirm password: ')
  person.type('password3\r')
  await person.sees('The passwords do not match')
  await person.sees('aws-cloudhsm > ')
  person.type('\x04')
  t.is(await person.ended, 0)
  t.is(cluster.accounts.length, 2)
})

terminalTest('Tab completes, the up arrow recalls the last line, and history omits passwords', async (t, script) => {
  const { data } = await runningOn(t, [readyMadeCluster()])
  const person = onTerminal(t, script, data, ['interactive'])
  await person.sees('aws-cloudhsm > ')
  person.type('clus')
  await person.sees('clus')
  person.type('\t')
  await person.sees('ter ')
  person.type('hsm')
  await person.sees('hsm')
  person.type('\t')
  await person.sees('-info ')
  person.type('\r')
  await person.sees('"vendor"')
  await person.sees('aws-cloudhsm > ')
  person.type('login --username user1 --role crypto-user --password password1\r')
  await person.sees('"error_code": 0')
  await person.sees('aws-cloudhsm > ')
  person.type('\x1b[A\r')
  await person.sees('"vendor"')
  await person.sees('aws-cloudhsm > ')
  person.type('\x04')
  t.is(await person.ended, 0)
  const history = join(data, 'cloudhsm-cli.history')
  t.is(statSync(history).mode & 0o777, 0o600)
  t.is(readFileSync(history, 'utf8'), 'cluster hsm-info \n')
})

terminalTest('Ctrl-C cancels a partial line or a prompt without ending the session', async (t, script) => {
  const { data } = await runningOn(t, [readyMadeCluster()])
  const person = onTerminal(t, script, data, ['interactive'])
  await person.sees('aws-cloudhsm > ')
  person.type('user delete')
  await person.sees('user delete')
  person.type('\x03')
  await person.sees('aws-cloudhsm > ')
  person.type('login --username user1 --role crypto-user\r')
  await person.sees('Enter password: ')
  person.type('passw\x03')
  await person.sees('No password was given')
  await person.sees('aws-cloudhsm > ')
  person.type('cluster hsm-info\r')
  await person.sees('"vendor"')
  await person.sees('aws-cloudhsm > ')
  person.type('\x04')
  t.is(await person.ended, 0)
  t.notRegex(person.screen(), /passw\b/)
})

terminalTest('a single command prompts for its password without echo', async (t, script) => {
  const { data } = await runningOn(t, [readyMadeCluster()])
  const person = onTerminal(t, script, data, ['login', '--username', 'user1', '--role', 'crypto-user'])
  await person.sees('Enter password: ')
  person.type('password1\r')
  await person.sees('"error_code": 0')
  t.is(await person.ended, 0)
  t.notRegex(person.screen(), /password1/)
})

test('invalid arguments exit with 2 and print to standard error; failures exit with 1 and print to standard output', async (t) => {
  const { data, stop } = await runningOn(t, [readyMadeCluster()])
  await stop()
  const run = (args: ReadonlyArray<string>) =>
    spawnSync(NODE, [BIN, ...args], { env: { ...process.env, HSMLAB_DATA: data } })
  t.like(run(['usr']), { status: 2, stdout: '' })
  t.like(run(['--version']), { status: 0, stdout: `cloudhsm-cli ${packageVersion()}\n`, stderr: '' })
  const absent = run(['user', 'list'])
  t.is(absent.status, 1)
  t.is(absent.stderr, '')
  t.regex(absent.stdout, /"error_code": 1/)
})
