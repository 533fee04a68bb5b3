import { existsSync } from 'node:fs'
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { parse } from 'yaml'
import { onPath } from '@hsmlab/ports/programs'
import { runWorkflowJob } from '../support/ci/run-job.ts'
import type { WorkflowJob } from '../support/ci/page-files.ts'
import { commandsUnder } from '../support/compose/terminal.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeFolder, NODE_EXTRA_CA_CERTS } from './installed.ts'
import { pathWith } from './release-setup.ts'

/** Follows the install page from a fresh clone of the last commit to a colleague's checkout. */

const PAGE = 'docs/start/README.md'
const MAKE = commandsUnder(PAGE, 'Make the tarball')
const ADD = commandsUnder(PAGE, 'Add it to your project').replace('up --detach', '$& --port 0 --console-port 0')

const MANAGERS = {
  // Node 26 comes with it.
  'npm 11': {},
  'npm 12': { npm: 'npm12/bin/npm-cli.js' },
  'pnpm 10': { pnpm: 'pnpm10/bin/pnpm.cjs' },
  'pnpm 12': { pnpm: 'pnpm/pnpm' },
}
type Manager = keyof typeof MANAGERS

const NO_SCRIPTS = { npm_config_ignore_scripts: 'true', pnpm_config_ignore_scripts: 'true' }
const PYTHON_TEST = `import os, subprocess
def test_module(hsmlab):
    login = "--login --pin user1:password1 --keypairgen --private --key-type EC:prime256v1".split()
    module = os.environ["HSMLAB_PKCS11_MODULE"]
    assert "libhsmlab_pkcs11" in module
    subprocess.run(["pkcs11-tool", "--module", module, *login], check=True)
`

/** The project's own test passes only under hsmlab, and records the package manager that started it. */
const OWN_TEST = `require('node:assert').ok(process.env.HSMLAB_PKCS11_MODULE)
require('node:fs').writeFileSync('own-suite', process.env.npm_config_user_agent)`
const COMMIT = `${/git add --force [^`]+/.exec(read(PAGE))?.[0]} && git add .
git -c user.name=test -c user.email=test@example.com commit --message 'Add hsmlab'`

const owner = sharedOwner(test)

const hasAllTools = (t: ExecutionContext): boolean =>
  hasTools(t, 'package managers', 'git', 'cc', 'bash', 'javac', 'junit5', 'pkcs11-tool', 'pytest with xdist')

const shellWith = async (
  t: ExecutionContext,
  manager: Manager,
  variables: NodeJS.ProcessEnv,
): Promise<NodeJS.ProcessEnv> => {
  const bin = await makeFolder(t)
  for (const [name, path] of Object.entries<string>(MANAGERS[manager]))
    await symlink(join(toolOf(t, 'package managers'), path), join(bin, name))
  const PATH = [bin, process.env['PATH']].join(':')
  const shell = Object.entries(process.env).filter(([variable]) => !/^npm_(?!config_registry)/.test(variable))
  return { ...Object.fromEntries(shell), PATH, NODE_EXTRA_CA_CERTS, npm_config_prefer_offline: 'true', ...variables }
}

const type = async (t: ExecutionContext, cwd: string, env: NodeJS.ProcessEnv, lines: string): Promise<string> => {
  const { status, text } = await run(toolOf(t, 'bash'), ['-ec', lines], { cwd, env, millisMax: 1_800_000 })
  t.is(status, 0, `${lines}\n${text}`)
  return text
}

let cloned: Promise<string> | undefined

/** A clone that has made its tarball with Node alone, against settings that hinder a build. */
const bareClone = (t: ExecutionContext): Promise<string> =>
  (cloned ??= makeFolder(owner).then(async (clone) => {
    const env = await shellWith(t, 'npm 11', { ...NO_SCRIPTS, NODE_ENV: 'production' })
    const text = await type(t, clone, env, `git clone '${root}' . && PATH=${await pathWith(t)} ${MAKE}`)
    t.regex(text, /lacks the PKCS#11 module.*C compiler.*lacks the JCE provider.*JDK.*lacks the examples/s)
    await type(t, clone, env, 'mkdir -p dist/bare/dist && mv dist/*.tgz dist/bare/dist')
    return clone
  }))

let built: Promise<string> | undefined

/** The same clone, after it has made the tarball again with compilers. */
const builtClone = (t: ExecutionContext): Promise<string> =>
  (built ??= bareClone(t).then(async (clone) => {
    t.notRegex(await type(t, clone, await shellWith(t, 'npm 12', NO_SCRIPTS), MAKE), /lacks|installing/)
    return clone
  }))

const projectBeside = async (t: ExecutionContext, clone: string): Promise<string> => {
  const folder = await makeFolder(t)
  await symlink(clone, join(folder, 'hsmlab'))
  await mkdir(join(folder, 'app'))
  await writeFile(join(folder, 'app/package.json'), '{ "name": "app", "scripts": { "test": "node --test" } }')
  await writeFile(join(folder, 'app/own.test.cjs'), OWN_TEST)
  await writeFile(join(folder, 'app/.gitignore'), 'node_modules\n.yarn\n*.tgz\n')
  return join(folder, 'app')
}

const addWith = (manager: Manager): string =>
  manager.startsWith('npm') ? ADD : ADD.replace(/^npm .*/m, /^pnpm add .*/m.exec(read(PAGE))?.[0] ?? 'false')

/** Like a runner after setup-node: Node, npm, the shell's basic commands, and an empty folder for global packages. */
const bareMachine = async (t: ExecutionContext, env: NodeJS.ProcessEnv): Promise<NodeJS.ProcessEnv> => {
  const [prefix, bin] = [await makeFolder(t), await pathWith(t)]
  for (const name of ['dirname', 'grep', 'sed', 'uname']) await symlink(onPath(name) ?? '', join(bin, name))
  return {
    ...env,
    CI: 'true',
    PATH: `${prefix}/bin:${bin}`,
    npm_config_prefix: prefix,
    COREPACK_HOME: `${prefix}/cache`,
    // Yarn 1 would take an earlier tarball of the same name from its shared cache.
    YARN_CACHE_FOLDER: `${prefix}/yarn`,
  }
}

/** Runs all steps of the generated job. `agent` is the start of the expected `NAME/VERSION` of the package manager. */
const checkJob = async (t: ExecutionContext, folder: string, env: NodeJS.ProcessEnv, agent: string): Promise<void> => {
  const workflow = await readFile(join(folder, '.github/workflows/hsmlab.yml'), 'utf8')
  const { jobs } = parse(workflow) as { jobs: { test: WorkflowJob } }
  t.false(existsSync(join(folder, 'node_modules')))
  const job = await runWorkflowJob(jobs.test, {
    folder,
    env: await bareMachine(t, env),
    bash: toolOf(t, 'bash'),
    enter: (program, args) => [program, args],
  })
  t.is(job.status, 0, job.text)
  t.is((await readFile(join(folder, 'own-suite'), 'utf8')).slice(0, agent.length), agent)
}

for (const [name, pin, agent] of [
  ['Yarn 1', '', 'yarn/1.'],
  ['Yarn 4', 'npm pkg set packageManager=yarn@4.19.0 && echo "nodeLinker: node-modules" >.yarnrc.yml', 'yarn/4.19.0'],
] as const) {
  test.serial(`with ${name}, the CI job runs the project's suite`, async (t) => {
    if (!hasAllTools(t)) return
    const env = await shellWith(t, 'npm 11', {})
    const [app, folder] = [await projectBeside(t, await builtClone(t)), await makeFolder(t)]
    const bare = await bareMachine(t, env)
    const lines = `git init
    ${pin}
    cp ../hsmlab/dist/*.tgz .
    npm install --global corepack
    yarn add --dev "hsmlab@file:$(echo ./*.tgz)"
    node_modules/.bin/hsmlab init --ci
    ${COMMIT}
    git clone . '${folder}'`
    // Under CI=true, Yarn refuses to write its lock file.
    await type(t, app, { ...bare, CI: undefined, PATH: `${bare['PATH']}:${env['PATH']}` }, lines)
    await checkJob(t, folder, env, agent)
  })
}

for (const manager of Object.keys(MANAGERS) as ReadonlyArray<Manager>) {
  const [command] = manager.split(' ')

  test.serial(
    `${manager} installs a tarball that Node alone has made, and then a new one of the same name`,
    async (t) => {
      if (!hasAllTools(t)) return
      const [clone, env] = [await builtClone(t), await shellWith(t, manager, {})]
      const app = await projectBeside(t, clone)
      const bare = addWith(manager).replace('/dist/', '/dist/bare/dist/')
      t.regex(await type(t, app, env, `${bare}${command} install`), /ACTIVE/)
      const update = addWith(manager).split('\n', 2).join('\n')
      await type(t, app, env, `${update}\nls node_modules/hsmlab/packages/jce-provider/dist/hsmlab-junit.jar`)
    },
  )

  test.serial(
    `with ${manager} and ignore-scripts, the CI job and all test kits pass in a colleague's checkout`,
    async (t) => {
      if (!hasAllTools(t)) return
      const env = await shellWith(t, manager, NO_SCRIPTS)
      const [app, folder] = [await projectBeside(t, await builtClone(t)), await makeFolder(t)]
      const lines = `git init
      ${addWith(manager)}
      ${command} add @aws-sdk/client-kms
      ${manager === 'npm 11' ? '' : `npm pkg set packageManager=${command}@$(${command} --version) && ${command} install`}
      hsmlab init --ci
      ${COMMIT}
      git clone . '${folder}'
      rm ../hsmlab *.tgz`
      await type(t, app, env, lines)

      await checkJob(t, folder, env, `${manager.replace(' ', '/')}.`)

      await writeFile(join(folder, 'test_module.py'), PYTHON_TEST)
      const python = toolOf(t, 'pytest with xdist')
      const kits = `PATH=$PWD/node_modules/.bin:$PATH
      ${python} -m pip install --no-index --no-deps --target plugin ./node_modules/hsmlab
      PYTHONPATH=plugin ${python} -m pytest --hsmlab test_module.py
      sh node_modules/hsmlab/examples/junit/run`
      t.regex(await type(t, folder, env, kits), /1 passed.* [1-9]\d* tests successful/s)
    },
  )
}
