import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { canRunInProcess, IN_PROCESS_COMMANDS, type OwnProgram } from '../support/command-runner.ts'
import { bin, PIN } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'

/** Other tests run these commands in a shared process. Here each command runs as a separate process, and must print its result and exit. */

/** A command line, a pattern for its output, and the exit code if it is not 0. They run in this order. */
const COMMANDS: ReadonlyArray<readonly [line: string, output: RegExp, exitCode?: number]> = [
  ['configure-cli --log-level info', /cloudhsm-cli\.cfg|^$/],
  ['configure-pkcs11 --log-level info', /cloudhsm-pkcs11\.cfg|^$/],
  ['configure-jce --log-level info', /cloudhsm-jce\.cfg|^$/],
  ['cloudhsm-cli key generate-symmetric aes --label sample --key-length-bytes 32', /"error_code": 0/],
  ['hsmlab status', /ACTIVE/],
  ['hsmlab env', /AWS_ENDPOINT_URL=http/],
  ['hsmlab logs --json', /^\{/],
  ['hsmlab metrics', /^# TYPE /m],
  ['hsmlab calls --json', /^\{/],
  ['hsmlab why --json', /^[[{]/],
  ['hsmlab clock', /\d{4}-\d\d-\d\d/],
  ['hsmlab clock forward 1s', /\d{4}-\d\d-\d\d/],
  ['hsmlab events', /"sample" generated/],
  ['hsmlab replay', /sample/],
  ['hsmlab audit show', /CN_GENERATE_KEY/],
  ['hsmlab audit verify', /hsm-/],
  ['hsmlab audit key sample', /sample/],
  ['hsmlab audit key sample --bundle sample.json', /sample\.json/],
  ['hsmlab audit check missing.json', /Cannot read missing\.json/, 4],
  ['hsmlab audit prove nothing', /nothing/, 1],
  ['hsmlab audit checkpoint', /hsm-/],
  ['hsmlab audit report --out report.html', /report\.html/],
  ['hsmlab audit findings --json', /"findings"/, 4],
  ['hsmlab audit inventory', /sample/],
  ['hsmlab chaos scenarios', /az-outage/],
  ['hsmlab chaos check az-outage', /az-outage/],
  ['hsmlab chaos schema', /"\$schema"/],
  ['hsmlab chaos kill-az us-east-1c', /us-east-1c/],
  ['hsmlab chaos list', /kill-az/],
  ['hsmlab chaos heal', /Back: hsm-/],
  ['hsmlab down', /Stopped/],
]

const shared = shareInstance(test, { permanent: true })

for (const [line, output, exitCode = 0] of COMMANDS) {
  test.serial(`${line} runs as a process`, async (t) => {
    const [program, ...args] = line.split(' ') as [OwnProgram, ...string[]]
    t.true(canRunInProcess(program, args))
    const instance = await shared()
    const env = { ...process.env, HSMLAB_DATA: instance.data, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: PIN }
    const { status, text } = await run(NODE, [bin(program), ...args], { cwd: instance.folder, env })
    t.is(status, exitCode, text)
    t.regex(text, output)
  })
}

test('every command that other tests run in process is run here', (t) => {
  const tested = new Set(COMMANDS.map(([line]) => line.split(' ')[1]))
  t.deepEqual(
    IN_PROCESS_COMMANDS.filter((command) => !tested.has(command)),
    [],
  )
})
