import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { NODE, requireProgram, spawn } from '@hsmlab/ports/programs'
import { linux, macos } from '../../src/system/posix.ts'

for (const [{ name, sockets }, bytesMax] of [
  [linux, 107],
  [macos, 103],
] as const) {
  test(`${name}: a socket is placed in its data folder, unless the path has more than ${bytesMax} bytes`, (t) => {
    const pathIn = (folder: string): string => sockets.pathOf(folder, 'control.sock', '/run/user/7')
    const deepest = `/${'x'.repeat(bytesMax - '//control.sock'.length)}`
    t.is(pathIn(deepest), `${deepest}/control.sock`)
    t.regex(pathIn(`${deepest}x`), /^\/run\/user\/7\/hsmlab-[0-9a-f]{16}\/control\.sock$/)
    t.not(pathIn(`${deepest}x`), pathIn(`${deepest}y`))
  })
}

test('macOS: ps distinguishes a process from an earlier process with the same PID', async (t) => {
  if (requireProgram(t, '/bin/ps') === undefined) return
  const { ownIdentity, hasIdentity } = macos.processes
  t.regex(await ownIdentity(), /^\w{3} \w{3} +\d+ [\d:]{8} \d{4}$/)
  t.true(await hasIdentity(process.pid, await ownIdentity()))
  t.false(await hasIdentity(process.pid, 'Thu Jan  1 00:00:00 1970'))
})

test('after kill -9 a cleanup hook runs its command, and then removes its folder', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-will $x '))
  const trace = `${folder}.ran`
  t.teardown(() => rmSync(trace, { force: true }))
  const run = [NODE, '-e', 'fs.writeFileSync(process.argv[1], String(fs.existsSync(process.argv[2])))', trace, folder]
  const script = `const { linux } = await import(${JSON.stringify(new URL('../../src/system/posix.ts', import.meta.url))})
linux.processes.cleanupHook(${JSON.stringify({ run, remove: folder })})
process.kill(process.pid, 'SIGKILL')`
  t.timeout(120_000)
  t.deepEqual(await once(spawn(NODE, ['--input-type=module', '-e', script]), 'exit'), [null, 'SIGKILL'])
  while (existsSync(folder)) await after(20)
  t.is(readFileSync(trace, 'utf8'), 'true')
})
