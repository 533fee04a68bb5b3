import { mkdir, readFile, symlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test from 'ava'
import { parse } from 'yaml'
import { runWorkflowJob, type Machine } from '../support/ci/run-job.ts'
import type { WorkflowJob } from '../support/ci/page-files.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeFolder, NODE_EXTRA_CA_CERTS } from './installed.ts'

/** Installs the last commit as the manual says, runs `hsmlab init --ci`, and then the job that it has written. */

const MANAGERS = [
  ['npm 10', 'npm10', /npm install .*git\+https.*/],
  ['npm 12', 'npm12', /npm install .*git\+https.*/],
  ['pnpm', 'npm12', /npm pack .*\npnpm add .*/],
] as const

for (const [name, npm, commands] of MANAGERS) {
  test(`with ${name}, the install page leads to a first test that passes in CI`, async (t) => {
    if (!hasTools(t, 'package managers', 'node 24', 'git', 'cc', 'bash')) return
    const [bin, folder, managers] = [await makeFolder(t), await makeFolder(t), toolOf(t, 'package managers')]
    await symlink(join(managers, npm, 'bin/npm-cli.js'), join(bin, 'npm'))
    await symlink(join(managers, '.bin/pnpm'), join(bin, 'pnpm'))
    // pnpm is on the PATH already.
    await symlink('/bin/true', join(bin, 'corepack'))
    await mkdir(join(folder, '.git'))
    const PATH = [bin, dirname(toolOf(t, 'node 24')), process.env['PATH']].join(':')
    const shell = Object.entries(process.env).filter(([variable]) => !/^npm_(?!config_registry)/.test(variable))
    const env = { ...Object.fromEntries(shell), PATH, NODE_EXTRA_CA_CERTS, npm_config_prefer_offline: 'true' }
    const lines = [
      'npm init --yes',
      `${name.split(' ')[0]} add @aws-sdk/client-kms`,
      commands.exec(read('docs/start/install.md'))![0].replace(/git\+https:\S+/, `'git+file://${root}'`),
      `node_modules/.bin/hsmlab run -- sh -c 'echo "$HSMLAB_PKCS11_MODULE"' | grep libhsmlab_pkcs11`,
      'node_modules/.bin/hsmlab init --ci',
      'rm -r node_modules',
    ]
    const machine: Machine = { folder, env, bash: toolOf(t, 'bash'), enter: (program, args) => [program, args] }
    const installed = await run(machine.bash, ['-ec', lines.join('\n')], { cwd: folder, env, millisMax: 900_000 })
    t.is(installed.status, 0, installed.text)
    const workflow = await readFile(join(folder, '.github/workflows/hsmlab.yml'), 'utf8')
    const job = await runWorkflowJob((parse(workflow) as { jobs: { test: WorkflowJob } }).jobs.test, machine)
    t.deepEqual([job.status, job.text.includes('pass 1')], [0, true], job.text)
  })
}
