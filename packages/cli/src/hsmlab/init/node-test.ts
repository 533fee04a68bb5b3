/**
 * The first test for Node. It cannot skip itself when hsmlab is missing, because the hooks and tests that the user adds would then call AWS.
 * It therefore joins the project's suite only if it can pass there. Otherwise it is a file for node:test, with a name that no runner searches.
 */

import { posix } from 'node:path'
import { type FirstTest, stepIf } from './first-test.ts'
import { bindingOf, buildSteps, clientOf, isBuilt, isInstalled, KMS_CLIENT, templateFor } from './node-client.ts'
import {
  avaCommands,
  jestLikeCommands,
  type NodeRunner,
  nodeTestCommands,
  RUNNER_SETTINGS,
  runnerCallOf,
} from './node-commands.ts'
import { dependencyOf, hasPackage, PACKAGE_JSON, packageManagerOf, scriptsOf } from './package-json.ts'
import { hsmlabIn, neighbourIn, type Project } from './project.ts'

const NODE_TEST = /\.(?:test|spec)\.[cm]?[jt]s$/
const SEPARATE_TEST = 'hsmlab-check.mjs'
const HANDLER = '@smithy/node-http-handler'
/** 4.5.0 to 4.9.12 load node:http with import(), which jest refuses by default (smithy-typescript issue 1929). */
const HANDLER_WITH_IMPORT = /"version":\s*"4\.(?:[5-8]\.\d+|9\.(?:\d|1[0-2]))"/
const OTHER_RUNNERS = ['mocha', 'ava', 'jasmine', 'tap', 'tape']

const hasOtherRunner = (project: Project, runner: NodeRunner): boolean =>
  [...OTHER_RUNNERS, 'jest', 'vitest'].some((name) => name !== runner && hasPackage(project, name)) ||
  (scriptsOf(project).has('test') && runnerCallOf(project, runner) === undefined)

const hasGlobalMocks = ({ files, read }: Project): boolean =>
  files.some((path) => path.includes('__mocks__/@aws-sdk/')) ||
  /env\w*\W+(?:jsdom|happy-dom)|(?:automock|enableGlobally)\W+true/i.test(read(RUNNER_SETTINGS)) ||
  /aws-sdk|\b(?:nock|msw|useFakeTimers)\b/.test(read(/setup[^/]*\.[cm]?[jt]s$/i))

/** Without isolation, the kit's guard would also stop the AWS requests of other files. */
const lacksIsolation = ({ read }: Project): boolean =>
  /--no-isolate|\bisolate\W+false|test-isolation\W+none|single(?:Fork|Thread)\W+true/.test(read(RUNNER_SETTINGS))

const hasRefusedHandler = (project: Project): boolean =>
  runnerCallOf(project, 'jest')?.line.includes('vm-modules') !== true &&
  ['node_modules', 'node_modules/.pnpm/node_modules'].some((folder) =>
    HANDLER_WITH_IMPORT.test(project.readNearest(`${folder}/${HANDLER}/package.json`)),
  )

/** ava runs only the files that its settings select, even if the command names another. A suite may also compile its tests first. */
const hasOwnAvaFiles = ({ read }: Project): boolean =>
  /\b(?:files|extensions|typescript)["']?\s*:/.test(
    read(/^ava\.config\./) + (/"ava"\s*:\s*\{[^}]*/.exec(read(PACKAGE_JSON))?.[0] ?? ''),
  )

/** Says why the test could fail or disturb other tests in the suite. `isChosen`: the user has named the runner. */
const obstacleIn = (project: Project, runner: NodeRunner, isChosen: boolean): string | undefined => {
  if (runner === 'node:test' && hasOtherRunner(project, runner)) return 'the project has another test runner.'
  const again = `\nFor a test inside the suite, run "hsmlab init --runner ${runner}"`
  const client = clientOf(project, runner)
  const missing = ['hsmlab', client].find((name) => name !== undefined && !isInstalled(project, name))
  if (missing !== undefined) return `${missing} is not installed.${again} after the installation.`
  if (bindingOf(project) !== undefined && !isBuilt(project)) return `pkcs11js is not compiled.${again} after its build.`
  if (isChosen) return undefined
  if (hasOtherRunner(project, runner)) return `another runner than ${runner} might load it.${again}.`
  if (runner === 'ava')
    return hasOwnAvaFiles(project) ? `ava's settings may not select it.${again}, and add it to them.` : undefined
  if (hasGlobalMocks(project)) return `the suite seems to have global mocks or a simulated browser.${again}.`
  if (lacksIsolation(project)) return `the suite's files share a process.${again}.`
  if (runner === 'jest' && client === KMS_CLIENT && hasRefusedHandler(project))
    return `your ${HANDLER} needs --experimental-vm-modules under jest.${again} after an update of that package.`
  return undefined
}

const pathInSuite = (project: Project, runner: NodeRunner): string => {
  const neighbour =
    neighbourIn(project, NODE_TEST) ??
    `${project.files.find((path) => /^tests?\//.test(path))?.split('/')[0] ?? '.'}/a.test.js`
  // Plain Node, which also runs ava's files, may be too old for TypeScript.
  const ending = runner === 'node:test' || runner === 'ava' ? '.test.mjs' : (NODE_TEST.exec(neighbour)?.[0] ?? '')
  return posix.join(posix.dirname(neighbour), `hsmlab${ending}`)
}

const sourceFor = (project: Project, runner: NodeRunner, path: string): string => {
  const scripts = scriptsOf(project)
  const isLinted = ['pretest', 'test', 'posttest'].some((name) => /lint|standard/.test(scripts.get(name) ?? ''))
  const source = `${isLinted ? '/* eslint-disable */\n' : ''}${templateFor(project, runner)}`
    .replace('node:test', runner === 'jest' ? '@jest/globals' : runner)
    .replace('runner.after(', runner === 'node:test' ? '$&' : 'runner.afterAll(')
  const isModule = /"type":\s*"module"/.test(project.read(PACKAGE_JSON))
  const isCommonJs = runner === 'jest' && (path.endsWith('.cjs') || (path.endsWith('.js') && !isModule))
  return isCommonJs ? source.replaceAll(/^import (?:\* as )?(.*) from (.*)/gm, 'const $1 = require($2)') : source
}

export const nodeTest = (project: Project, runner: NodeRunner, isChosen: boolean): FirstTest => {
  const path = pathInSuite(project, runner)
  const obstacle = project.files.includes(path) ? undefined : obstacleIn(project, runner, isChosen)
  const client = clientOf(project, obstacle === undefined ? runner : 'node:test')
  const isMissing = (name: string): boolean => !isInstalled(project, name) || dependencyOf(project, name) === undefined
  const steps = [
    ...stepIf(isMissing('hsmlab'), `Add hsmlab to devDependencies: see ${hsmlabIn(project)}/docs/start/README.md`),
    ...stepIf(
      client === KMS_CLIENT && dependencyOf(project, client) === undefined,
      `Install the client of the first test:\n${packageManagerOf(project)} add -D ${client}`,
    ),
    ...buildSteps(project),
  ]
  const hasMocks = client === KMS_CLIENT && ['nock', 'msw'].some((name) => hasPackage(project, name))
  if (obstacle !== undefined)
    return {
      path: SEPARATE_TEST,
      text: sourceFor(project, 'node:test', SEPARATE_TEST),
      steps,
      hasMocks,
      notes: [`The first test is outside your suite, because ${obstacle}`],
      ...nodeTestCommands(project, SEPARATE_TEST),
    }
  const commands =
    runner === 'node:test'
      ? nodeTestCommands(project, path, runnerCallOf(project, runner))
      : runner === 'ava'
        ? avaCommands(project, path)
        : jestLikeCommands(project, path, runner)
  return { path, text: sourceFor(project, runner, path), steps, hasMocks, notes: [], ...commands }
}
