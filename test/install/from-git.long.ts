import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import test from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { finding } from '../support/findings.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeFolder, NODE_EXTRA_CA_CERTS } from './installed.ts'

test('installing from git shows progress on the terminal, and the manual explains every warning', async (t) => {
  if (!hasTools(t, 'script', 'git', 'cc')) return
  const cwd = await makeFolder(t)
  await writeFile(join(cwd, 'package.json'), '{}')
  // Child processes inherit the log level of `npm run --silent`.
  const env = {
    ...process.env,
    NODE_EXTRA_CA_CERTS,
    TERM: 'xterm',
    npm_config_loglevel: 'notice',
    FROM: `git+file://${root}`,
  }
  const typed = ['-qefc', 'npm install --save-dev --prefer-offline "$FROM"', '/dev/null']
  const { status, text } = await run(toolOf(t, 'script'), typed, { cwd, env, millisMax: 1_800_000 })
  const screen = stripVTControlCharacters(text)
  t.is(status, 0, screen)
  t.regex(screen, /hsmlab: building from git.*hsmlab: compiling TypeScript.*hsmlab: bundling.*hsmlab: built\./s)
  t.regex(screen, /hsmlab: compiling libhsmlab_pkcs11\.so/)
  // Ignores the registry's deprecation warnings.
  const topics = [...screen.matchAll(/npm warn (?!deprecated)(\S+)/g)].map(([, topic = '']) => topic)
  for (const topic of new Set(topics))
    t.true(read('docs/reference/installation.md').includes(`npm warn ${topic}`), screen)
  finding(t, `from git: ${/added \d+ packages in \w+/.exec(screen)?.[0]}`)

  const hsmlab = ownProgram(join(cwd, 'node_modules/.bin/hsmlab'))
  const used = await run(hsmlab, ['run', '--', 'sh', '-c', 'test -f "$HSMLAB_PKCS11_MODULE"'], { cwd })
  t.is(used.status, 0, used.text)
  t.true(existsSync(join(cwd, 'node_modules/hsmlab/packages/testing/dist/types/index.d.ts')))
})
