import { shellWord } from '@hsmlab/base'
import { type FirstTest, NO_SUITE, stepIf, XML_REPORT, xmlCheck } from './first-test.ts'
import { packageManagerOf, scriptsOf } from './package-json.ts'
import type { Project } from './project.ts'

export type NodeRunner = 'vitest' | 'jest' | 'ava' | 'node:test'
type Commands = Pick<FirstTest, 'command' | 'usualCommand' | 'ciSteps' | 'ciCheck'>

/** A runner's command line in a script. `viaScript` passes further arguments to it, which works only for the script's last command. */
type RunnerCall = Readonly<{ line: string; viaScript: string | undefined }>

export const RUNNER_SETTINGS = /^(?:package\.json|(?:jest|vitest|vite)\.config\.\w+)$/
const CALLS: Readonly<Record<NodeRunner, RegExp>> = {
  vitest: /(?:^|[ /])vitest(?:\.mjs)?(?: |$)/,
  jest: /(?:^|[ /])jest(?:\.js)?(?: |$)/,
  ava: /(?:^|[ /])ava(?: |$)/,
  'node:test': / --test(?: |$)/,
}
const VARIABLES = /(?<=^| )[A-Z_]+=(?:"[^"]*"|'[^']*'|\S*)/g
const LOADER_OPTIONS =
  /(?<= )(?:(?:-r|--(?:import|require|loader|env-file))[ =]\S+|--experimental-\S+-(?:types|mocks))/g
const JSON_REPORT = 'hsmlab-tests.json'
const TAP_REPORT = 'hsmlab-tests.tap'

/** Searches the script `test`, then the scripts that it names, and then those like `test:unit`. */
export const runnerCallOf = (project: Project, runner: NodeRunner): RunnerCall | undefined => {
  const [scripts, manager] = [scriptsOf(project), packageManagerOf(project)]
  const others = scripts.get('test')?.split(/[\s;&]+/) ?? []
  const variants = [...scripts.keys()].filter((name) => /^test\b(?!.*(?:watch|debug|e2e|ui))/.test(name))
  for (const name of ['test', ...others, ...variants]) {
    const lines = (scripts.get(name) ?? '').split(/\s*(?:&&|;| \|+ )\s*/)
    const line = lines.find((each) => CALLS[runner].test(each))
    if (line === undefined) continue
    const script = `${manager} ${name === 'test' ? name : `run ${shellWord(name)}`}${manager === 'npm' ? ' --' : ''}`
    return { line, viaScript: line === lines.at(-1) ? script : undefined }
  }
  return undefined
}

/** `hsmlab run` starts a program without a shell, so variables need `env`. */
const usualCommandOf = (project: Project, otherwise: string): string =>
  scriptsOf(project).has('test')
    ? `${packageManagerOf(project)} test`
    : otherwise.replace(/ --$/, '').replace(/^\w+=/, 'env $&')

/** Node ignores options after a script's paths, so the job takes only the variables and loaders from `call`. */
export const nodeTestCommands = (project: Project, path: string, call?: RunnerCall): Commands => {
  const line = call?.line ?? ''
  const node = [
    ...(line.match(VARIABLES) ?? []),
    /\btsx /.test(line) && !line.includes('node ') ? 'tsx' : 'node',
    ...(line.replaceAll(VARIABLES, '').match(LOADER_OPTIONS) ?? []),
    '--test',
  ].join(' ')
  const reporters = `--test-reporter=spec --test-reporter-destination=stdout --test-reporter=junit --test-reporter-destination=${XML_REPORT}`
  return {
    command: `${call?.viaScript ?? node} ${shellWord(path)}`,
    usualCommand: usualCommandOf(project, call?.viaScript ?? NO_SUITE),
    ciSteps: [`${node} ${reporters} ${shellWord(path)}`],
    // Node reports a file without tests as a passed test with the file's name.
    ciCheck: xmlCheck(XML_REPORT, '<skipped| name="[^"]*[.]mjs"'),
  }
}

/** A script may pass patterns to ava, or check the coverage of the whole suite, so the job takes only its variables. */
export const avaCommands = (project: Project, path: string): Commands => {
  const { line = '', viaScript } = runnerCallOf(project, 'ava') ?? {}
  const ava = [...(line.match(VARIABLES) ?? []), 'node_modules/.bin/ava'].join(' ')
  return {
    command: `${ava} ${shellWord(path)}`,
    usualCommand: usualCommandOf(project, viaScript ?? ava),
    ciSteps: [`${ava} --tap ${shellWord(path)} >${TAP_REPORT} || { cat ${TAP_REPORT}; false; }`],
    ciCheck: `grep '^ok ' ${TAP_REPORT} && ! grep '# SKIP' ${TAP_REPORT}`,
  }
}

/** vitest's JSON report has jest's format. */
export const jestLikeCommands = (project: Project, path: string, runner: 'jest' | 'vitest'): Commands => {
  const { line = runner, viaScript } = runnerCallOf(project, runner) ?? {}
  const start = viaScript ?? line.replace(new RegExp(`(?<=^| )${runner}(?= |$)`), 'node_modules/.bin/$&')
  // One file cannot reach the suite's minimum coverage.
  const needsSuite = /threshold/i.test(project.read(RUNNER_SETTINGS))
  const command = [
    start,
    ...stepIf(runner === 'vitest' && !/vitest\S* run|--run\b/.test(line), '--run'),
    // Without a switch in between, an option such as --roots would take the path as another value.
    ...stepIf(runner === 'jest' && /jest\S* .*--/.test(line), '--verbose'),
    ...stepIf(!needsSuite, shellWord(path)),
  ].join(' ')
  const report = runner === 'jest' ? '--json --outputFile' : '--reporter=default --reporter=json --outputFile.json'
  return {
    command,
    usualCommand: usualCommandOf(project, start),
    ciSteps: [`${command} ${report}=${JSON_REPORT}`],
    ciCheck: `node -e 'assert.deepEqual(new Set(require("./${JSON_REPORT}").testResults.filter((file) => /hsmlab[^/]*$/.test(file.name)).flatMap((file) => file.assertionResults.map((test) => test.status))), new Set(["passed"]))'`,
  }
}
