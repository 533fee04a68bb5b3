import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { makeHome } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { run } from '../support/run.ts'
import { onTerminal } from '../support/terminal.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const SCENARIO = `name: short
duration: 2s
load: [{ name: signers, kind: sign-p256, rate: 20/s }, { name: makers, kind: generate-keys, rate: 2/s }]
timeline: [{ at: 500ms, fault: restart-service, service: client-proxy }]
assertions: [{ recovers: { within: 60s } }]
`

test('the first screens fit 80 by 24, and end with their answer', async (t) => {
  if (!hasTools(t, 'script', 'bash')) return
  const { folder } = await makeHome(t)
  // Under npm, hsmlab takes the folder in which npm was typed for that of the user.
  const { HSMLAB_DATA: _data, INIT_CWD: _typedIn, ...env } = process.env
  const shell = async (command: string): Promise<string> => {
    const { text } = await run(toolOf(t, 'bash'), ['-c', `${PROGRAMS_ON_PATH}\n${command}`], {
      cwd: folder,
      env,
      millisMax: 180_000,
    })
    return text.replaceAll('\r', '').trimEnd()
  }
  const screen = async (command: string): Promise<string> => {
    const text = await shell(`${onTerminal(`hsmlab ${command}`)} 3>/dev/null`)
    const rows = text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / 80)), 0)
    t.true(rows < 24, text)
    return text
  }

  t.regex(await shell('hsmlab status'), /If you started hsmlab in another folder/)
  t.teardown(() => shell('hsmlab down').then(() => undefined))
  t.regex(
    await screen('up --detach --port 0 --console-port 0'),
    /^hsmlab \S+ is ready[^]*#code=[^]*hsmlab down +# stop hsmlab$/,
  )
  t.regex(await screen('--help'), /hsmlab help --all/)
  t.regex(await screen('status'), /\nNo outage was found\.$/)
  t.regex(await screen('audit verify'), /in 3 logs[^]*\nINTACT: no record was changed or lost\.$/)
  t.regex(await shell('hsmlab audit verify'), /^cloudtrail-events .*\n[^]*\nINTACT: no record was changed or lost\.$/m)
  t.regex(await screen('replay --verify'), /\nReplay and live state are the same, byte for byte\.$/)
  t.notRegex(await shell('hsmlab env'), /^#/m)

  await writeFile(join(folder, 'short.yaml'), SCENARIO)
  const passed = await screen('chaos run short.yaml')
  t.regex(passed, /^signers +sign-p256 +\d+ +\d+ [^]*no key or user of this run was lost[^]*1 gap in the logs/m)
  t.regex(passed, /\nshort: PASSED.*\n[^]*Report: .*short\.html$/)
  t.regex(await screen('audit verify'), /^Gap: The client proxy[^]*\nUNALTERED, WITH 1 GAP: /m)
  await shell('hsmlab audit report --out report.html')
  t.is(
    await shell(
      String.raw`sed -n '/card verdict/,/<\/section>/p' report.html | grep -o 'did not stop cleanly' | wc -l`,
    ),
    '1',
  )

  await shell(`hsmlab chaos kill-az us-east-1b && hsmlab chaos kill-service controller
    for _ in $(seq 100); do [ "$(hsmlab status | grep -c ^Outage)" = 2 ] && break; sleep 0.2; done`)
  const outages = await screen('status')
  t.regex(outages, /^Fails: calls to the CloudHSM[^]*"kill-az us-east-1b"[^]*"kill-service controller"/m)
  const [, fix = ''] = /Fix: (hsmlab chaos heal \w+)$/.exec(outages) ?? []
  t.regex(await shell(fix), /Healed: kill-service controller/)
})
