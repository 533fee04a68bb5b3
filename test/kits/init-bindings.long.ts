/** Runs the first test of a project with each real PKCS#11 binding, and lints the generated jobs. */

import { cp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test, { type ExecutionContext } from 'ava'
import { NODE, NPM } from '@hsmlab/ports/programs'
import { makeFolder } from '../install/installed.ts'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { firstTestCase } from './init-cases.ts'
import { makeProject } from './project.ts'

const owner = sharedOwner(test)
const PACKAGES = ['graphene-pk11@2.3.6', 'node-webcrypto-p11@2.8.0']
const TIMEOUT = '--testTimeout=60000'
const TYPE_CHECK = '--noEmit --strict --noUncheckedIndexedAccess --skipLibCheck --module nodenext --types node'

let installed: Promise<string> | undefined

/** Returns a node_modules with all bindings. They share the compiled pkcs11js of the test tools. */
const installBindings = (t: ExecutionContext): Promise<string> =>
  (installed ??= makeFolder(owner).then(async (cwd) => {
    await writeFile(join(cwd, 'package.json'), '{}')
    const args = ['install', '--ignore-scripts', '--prefer-offline', ...PACKAGES]
    const { status, text } = await run(NPM, args, { cwd, millisMax: 600_000 })
    t.is(status, 0, text)
    await cp(toolOf(t, 'pkcs11js'), join(cwd, 'node_modules/pkcs11js'), { recursive: true })
    return join(cwd, 'node_modules')
  }))

const RUNNERS = {
  'node:test': () => ['--test'],
  vitest: (t: ExecutionContext) => [toolOf(t, 'vitest'), 'run', TIMEOUT, '--hookTimeout=60000'],
  jest: (t: ExecutionContext) => [toolOf(t, 'jest'), TIMEOUT, '--transform={}'],
  ava: () => ['node_modules/ava/entrypoints/cli.js', '--timeout=60s'],
}

for (const binding of ['pkcs11js', 'graphene-pk11', 'node-webcrypto-p11']) {
  for (const [runner, argsOf] of Object.entries(RUNNERS)) {
    test.serial(
      `the first test for ${binding} passes in ${runner}, and needs its retry and a valid signature`,
      async (t) => {
        if (!hasTools(t, 'pkcs11js', 'vitest', 'jest', 'libhsmlab_pkcs11.so')) return
        const [project, modules] = [await makeProject(t, { NO_COLOR: '1' }), await installBindings(t)]
        await rm(project.file('node_modules/@aws-sdk'))
        for (const name of new Set([binding, 'pkcs11js']))
          await symlink(join(modules, name), project.file(`node_modules/${name}`))
        for (const name of ['ava', '@types'])
          await symlink(join(root, 'node_modules', name), project.file(`node_modules/${name}`))
        await project.write('package.json', JSON.stringify({ dependencies: { [binding]: '*' } }))
        const { stdout } = await project.run(NODE, bin('hsmlab'), 'init', '--json', '--runner', runner)
        const [, path = ''] = (JSON.parse(stdout.toString()) as { created: string[] }).created
        const source = await readFile(project.file(path), 'utf8')
        const expect = async (status: number, output: RegExp, ...prefix: ReadonlyArray<string>) => {
          const result = await project.run(NODE, ...prefix, ...argsOf(t))
          t.deepEqual([result.status, output.test(result.text)], [status, true], result.text)
        }
        // The job runs the suite in this way.
        await expect(0, /pass 1|1 (?:test )?passed/, bin('hsmlab'), 'run', '--', NODE)
        await project.removeRetry(path)
        await expect(1, /CKR_DEVICE_ERROR/)
        await project.write(path, source.replace('an order', 'another order'))
        await expect(1, /AssertionError|assert\(received\)|not `true`/)
        t.is(project.strayRequests(), 0)
        if (runner !== 'node:test') return
        // In a TypeScript suite, the same text has a name that ends with .ts.
        await project.write('first.mts', source)
        const tsc = join(root, 'node_modules/typescript/bin/tsc')
        const checked = await project.run(NODE, tsc, ...TYPE_CHECK.split(' '), 'first.mts')
        t.is(checked.status, 0, checked.text)
      },
    )
  }
}

for (const runner of ['node:test', 'jest', 'vitest']) test.serial(...firstTestCase(runner, 'no client'))
test.serial(...firstTestCase('pytest', 'PyKCS11', 'requirements.txt', 'PyKCS11'))
test.serial(...firstTestCase('maven', "CloudHSM's JCE provider", 'pom.xml', '<artifactId>cloudhsm-jce</artifactId>'))

type Linter = Readonly<{ createLinter: () => Promise<(text: string, path: string) => ReadonlyArray<unknown>> }>

test.serial('actionlint accepts the job of each runner and package manager', async (t) => {
  if (!hasTools(t, 'actionlint')) return
  const { createLinter } = (await import(pathToFileURL(toolOf(t, 'actionlint')).href)) as Linter
  const managers = ['npm@12.2.3', 'pnpm@12.31.0', 'yarn@4.19.0']
  for (const [i, runner] of [...Object.keys(RUNNERS), 'pytest', 'maven', 'gradle'].entries()) {
    const project = await makeProject(t)
    await project.write('package.json', JSON.stringify({ packageManager: managers[i % managers.length] }))
    await project.run(NODE, bin('hsmlab'), 'init', '--ci', '--runner', runner, '--', 'true')
    const path = '.github/workflows/hsmlab.yml'
    t.deepEqual((await createLinter())(await readFile(project.file(path), 'utf8'), path), [], runner)
  }
})
