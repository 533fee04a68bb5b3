import { appendFileSync, existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { execute, leaveOut, NODE, type Program, requireProgram } from '@hsmlab/ports/programs'
import { openTokenServer } from './support/house.ts'
import { compileFor, copySources } from './support/native.ts'

/** The modules that the package ships for machines without a C compiler. */

const PIN = 'user1:password1'
/** Node itself needs 2.28. */
const OLDEST_GLIBC = 25

const moduleIn = (folder: string, processor: string): string =>
  join(folder, `dist/ready-made/linux-${processor}`, 'libhsmlab_pkcs11.so')

const build = (folder: string) => execute(NODE, [join(folder, 'build.mjs'), '--ready-made'])

const versionsOf = async (readelf: Program, module: string): Promise<ReadonlyArray<number>> => {
  const { stdout } = await execute(readelf, ['--wide', '--dyn-syms', module])
  return [...stdout.matchAll(/@GLIBC_2\.(\d+)/g)].map(([, minor]) => Number(minor))
}

type Machine = Readonly<{ name: string; processor: string; compiler: string; emulator: ReadonlyArray<string> }>

const MACHINES: ReadonlyArray<Machine> = [
  { name: 'with musl, the libc of Alpine Linux', processor: 'x64', compiler: 'musl-gcc', emulator: [] },
  {
    name: 'on a 64-bit ARM processor',
    processor: 'arm64',
    compiler: 'aarch64-linux-gnu-gcc',
    emulator: ['qemu-aarch64-static', '-L', '/usr/aarch64-linux-gnu'],
  },
]

for (const { name, processor, compiler, emulator } of MACHINES) {
  test.serial(`the prebuilt module signs ${name}, and does not require a recent glibc`, async (t) => {
    const [emulatorName = 'env', ...options] = emulator
    const [cc, launcher, readelf] = [compiler, emulatorName, 'readelf'].map((each) => requireProgram(t, each))
    if (cc === undefined || launcher === undefined || readelf === undefined) return
    const folder = copySources()
    await build(folder)
    const module = moduleIn(folder, processor)
    const tokenServer = await openTokenServer(t)
    const program = await compileFor(cc, 'threads')
    const args = [...options, program, module, PIN, '20']
    await t.notThrowsAsync(
      execute(launcher, args, { env: { ...process.env, HSMLAB_PKCS11_SOCKET: tokenServer.socket } }),
    )
    t.is(tokenServer.connections(), 1)
    const versions = await versionsOf(readelf, module)
    t.true(versions.length > 30)
    t.true(Math.max(...versions) <= OLDEST_GLIBC, String(Math.max(...versions)))
  })
}

test.serial('a prebuilt module is rebuilt exactly when a source file has changed', async (t) => {
  const folder = copySources()
  const module = moduleIn(folder, process.arch)
  await build(folder)
  if (!existsSync(module)) return leaveOut(t, 'there is no C compiler')
  const [first, builtAt] = [readFileSync(module), statSync(module).mtimeMs]
  await build(folder)
  t.is(statSync(module).mtimeMs, builtAt)
  appendFileSync(join(folder, 'native/functions.c'), '/* changed */\n')
  await build(folder)
  t.notDeepEqual(readFileSync(module), first)
})
