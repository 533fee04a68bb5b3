import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import test from 'ava'
import { ownProgram, SH } from '@hsmlab/ports/programs'
import { finding } from '../support/findings.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeFolder, NODE_EXTRA_CA_CERTS } from './installed.ts'

const installCommand = (): string =>
  `${/^npm install .*(?=git\+https)/m.exec(read('docs/start/installation.md'))?.[0]} 'git+file://${root}'`

test('after an installation from git with ignore-scripts, hsmlab names the cause and the tarball', async (t) => {
  if (!hasTools(t, 'git')) return
  const cwd = await makeFolder(t)
  await writeFile(join(cwd, 'package.json'), '{}')
  const env = {
    ...process.env,
    NODE_EXTRA_CA_CERTS,
    npm_config_ignore_scripts: 'true',
    npm_config_prefer_offline: 'true',
  }
  const script = `${installCommand()} && node_modules/.bin/hsmlab --version`
  const { status, text } = await run(SH, ['-c', script], { cwd, env, millisMax: 900_000 })
  t.regex(text, /hsmlab: not built.*ignore-scripts=true.*npm run tarball/s)
  t.is(status, 1)
})

test('installing from git shows progress on the terminal, and the manual explains every warning', async (t) => {
  if (!hasTools(t, 'script', 'git', 'cc', 'javac', 'aarch64-linux-gnu-gcc')) return
  const cwd = await makeFolder(t)
  await writeFile(join(cwd, 'package.json'), '{}')
  // Child processes inherit the log level of `npm run --silent`.
  const env = {
    ...process.env,
    NODE_EXTRA_CA_CERTS,
    TERM: 'xterm',
    npm_config_loglevel: 'notice',
    npm_config_prefer_offline: 'true',
  }
  const script = `${installCommand()} && PATH=$PWD/node_modules/.bin:$PATH && hsmlab up --detach --port 0 && hsmlab status && hsmlab down`
  const typed = ['-qefc', script, '/dev/null']
  const { status, text } = await run(toolOf(t, 'script'), typed, { cwd, env, millisMax: 1_800_000 })
  const screen = stripVTControlCharacters(text)
  t.is(status, 0, screen)
  t.regex(screen, /hsmlab: building from git.*hsmlab: bundling.*hsmlab: built\./s)
  t.regex(screen, /hsmlab: compiling libhsmlab_pkcs11\.so/)
  t.regex(screen, /is ready.*ACTIVE.*stopped/is)
  // Ignores the registry's deprecation warnings.
  const topics = [...screen.matchAll(/npm warn (?!deprecated)(\S+)/g)].map(([, topic = '']) => topic)
  for (const topic of new Set(topics)) t.true(read('docs/start/installation.md').includes(`npm warn ${topic}`), screen)
  finding(t, `from git: ${/added \d+ packages in \w+/.exec(screen)?.[0]}`)

  const hsmlab = ownProgram(join(cwd, 'node_modules/.bin/hsmlab'))
  const used = await run(hsmlab, ['run', '--', 'sh', '-c', 'test -f "$HSMLAB_PKCS11_MODULE"'], { cwd })
  t.is(used.status, 0, used.text)
  const packed = [
    'testing/dist/types/index.d.ts',
    'jce-provider/dist/cloudhsm-jce.jar',
    'jce-provider/dist/hsmlab-junit.jar',
    ...['x64', 'arm64'].flatMap((processor) => [
      `pkcs11-module/dist/ready-made/linux-${processor}/libcloudhsm_openssl_provider.so`,
      `platform/adapter-postgres/dist/ready-made/linux-${processor}/libhsmlab_postgres.so`,
    ]),
  ]
  t.deepEqual(
    packed.filter((path) => !existsSync(join(cwd, 'node_modules/hsmlab/packages', path))),
    [],
  )
})
