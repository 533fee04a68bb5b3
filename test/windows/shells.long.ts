import { writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import test from 'ava'
import { closeWine } from '@hsmlab/ports/wine'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { ANY_PORTS, onWindows } from '../support/windows.ts'

/** `hsmlab env` of Node for Windows, read by Wine's cmd and by PowerShell for Linux. */

test.after.always(closeWine)

const PRINT = 'console.log(JSON.stringify(process.env))'

const environmentOf = (pwsh: string, HOME: string) => ({
  HOME,
  POWERSHELL_TELEMETRY_OPTOUT: '1',
  POWERSHELL_UPDATECHECK: 'Off',
  DOTNET_ROOT: `${dirname(pwsh)}/../lib/dotnet`,
})

test('PowerShell gets every value unchanged in any code page, and Git Bash gets its own format', async (t) => {
  const pwsh = requireTool(t, 'pwsh')
  const windows = pwsh && (await onWindows(t))
  if (pwsh === undefined || windows === undefined) return
  const data = ['--data', 'it’s $HOME; `x` 😀']
  await windows.json('up', '--detach', ...ANY_PORTS, ...data)
  t.teardown(() => windows.hsmlab(['down', ...data]))
  const { stdout } = await windows.hsmlab(['env', ...data])
  t.regex(stdout, /^[ -~\n]+$/)
  const script = `$input | Invoke-Expression; & '${process.execPath}' -e '${PRINT}'`
  const env = environmentOf(pwsh, windows.folder)
  const result = await run(pwsh, ['-NoProfile', '-Command', script], { input: stdout, env })
  t.is(result.status, 0, result.text)
  t.like(JSON.parse(result.stdout.toString()), await windows.json('env', ...data))
  t.regex(
    (await windows.hsmlab(['env', ...data], { env: { MSYSTEM: 'MINGW64' } })).stdout,
    /^export HSMLAB_DATA='C:\\/m,
  )
})

test('cmd sets the variables with the loop from the manual', async (t) => {
  const windows = await onWindows(t)
  if (windows === undefined) return
  const { wine, nodePath, script } = windows
  const data = ['--data', 'C:\\R&D lab']
  await windows.json('up', '--detach', ...ANY_PORTS, ...data)
  t.teardown(() => windows.hsmlab(['down', ...data]))
  const lines = [
    `@for /f "tokens=1,*" %%i in ('${nodePath} ${script('hsmlab')} env --format cmd') do @set %%j`,
    `@${nodePath} -e "${PRINT}"`,
  ]
  writeFileSync(`${wine.driveC}/enter.cmd`, lines.join('\r\n'))
  const { stdout, text } = await wine.run('cmd', ['/c', 'C:\\enter.cmd'], {
    cwd: windows.folder,
    env: { HSMLAB_DATA: data[1] },
  })
  t.regex(stdout, /^\{/, text)
  t.like(JSON.parse(stdout), await windows.json('env', ...data))
})

test('cmd and PowerShell get their variables back after two calls of env', async (t) => {
  const pwsh = requireTool(t, 'pwsh')
  const windows = pwsh && (await onWindows(t))
  if (pwsh === undefined || windows === undefined) return
  const { wine, nodePath, script } = windows
  const data = ['--data', 'C:\\restored']
  await windows.json('up', '--detach', ...ANY_PORTS, ...data)
  t.teardown(() => windows.hsmlab(['down', ...data]))
  const own = { HSMLAB_DATA: 'C:\\restored', AWS_PROFILE: 'R&D lab', AWS_REGION: 'eu-west-1' }
  const calls = [[], ['--https'], ['--unset']]
  const isRestored = ({ stdout, text }: { stdout: string | Buffer; text: string }) => {
    const [before, after] = String(stdout)
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    t.like(before, own, text)
    t.deepEqual(after, before)
  }

  const show = `@${nodePath} -e "${PRINT}"`
  const load = (args: string[]) =>
    `@for /f "tokens=1,*" %%i in ('${nodePath} ${script('hsmlab')} env --format cmd ${args.join(' ')}') do @set %%j`
  writeFileSync(`${wine.driveC}/restore.cmd`, [show, ...calls.map(load), show].join('\r\n'))
  isRestored(await wine.run('cmd', ['/c', 'C:\\restore.cmd'], { cwd: windows.folder, env: own }))

  const outputs = []
  for (const args of calls) outputs.push((await windows.hsmlab(['env', ...args], { env: own })).stdout)
  const print = `& '${process.execPath}' -e '${PRINT}'`
  const options = { input: outputs.join(''), env: { ...environmentOf(pwsh, windows.folder), ...own } }
  isRestored(await run(pwsh, ['-NoProfile', '-Command', `${print}; $input | Invoke-Expression; ${print}`], options))
})
