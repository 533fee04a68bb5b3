import { existsSync } from 'node:fs'
import { join, posix, relative } from 'node:path'
import { findAbove } from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/user-files'
import type { RunnerName } from '../program/init-command.ts'
import { type Project, template } from './project.ts'

/** The first test of a project. `command` runs all tests, and `selector` limits it to this one. `steps` and `ciSteps` must come first. */
export type FirstTest = Readonly<{
  path: string
  text: string
  command: string
  selector: string
  steps: ReadonlyArray<string>
  ciSteps?: ReadonlyArray<string>
}>

type Runner = Readonly<{ isUsed: (project: Project) => boolean; firstTest: (project: Project) => FirstTest }>

export const PACKAGE_JSON = /^package\.json$/
const PYTHON_FILES = /^(?:pyproject\.toml|setup\.(?:py|cfg)|(?:pytest|tox)\.ini|Pipfile|requirements[^/]*\.txt)$/
const PYTHON_TEST = /(?:^|\/)(?:test_[^/]*|[^/]*_test|conftest)\.py$/
const NODE_TEST = /\.(?:test|spec)\.[cm]?[jt]s$/
const POM = /^pom\.xml$/
const GRADLE_FILES = /^build\.gradle(?:\.kts)?$/
const JUNIT_JAR = 'packages/jce-provider/dist/hsmlab-junit.jar'

export const stepIf = (isNeeded: boolean, step: string): ReadonlyArray<string> => (isNeeded ? [step] : [])

export const packageManagerOf = ({ folderWith }: Project): 'npm' | 'pnpm' | 'yarn' => {
  if (folderWith('pnpm-lock.yaml') !== undefined) return 'pnpm'
  return folderWith('yarn.lock') === undefined ? 'npm' : 'yarn'
}

/** The path from the project to its own hsmlab, or else to the one that is running. */
const hsmlabIn = ({ folder, folderWith }: Project): string => {
  const owner = folderWith('node_modules/hsmlab')
  const path =
    owner === undefined
      ? join(findAbove(import.meta.url, 'examples/init'), '../..')
      : join(owner, 'node_modules/hsmlab')
  return relative(folder, path).replaceAll('\\', '/')
}

/** The runner's configuration finds the existing tests, so the new one goes beside one of them. A second `init` finds its own file. */
const neighbourIn = ({ files }: Project, pattern: RegExp): string | undefined => {
  const tests = files.filter((path) => pattern.test(path) && !/e2e|cypress|playwright/.test(path))
  return tests.find((path) => /hsmlab\.[^/]*$/.test(path)) ?? tests[0]
}

const nodeTest = (project: Project, module: string, run: string): FirstTest => {
  const manifest = project.read(PACKAGE_JSON)
  const [isJest, isModule] = [module === '@jest/globals', /"type":\s*"module"/.test(manifest)]
  const neighbour =
    neighbourIn(project, NODE_TEST) ??
    `${project.files.find((path) => /^tests?\//.test(path))?.split('/')[0] ?? '.'}/a.test.js`
  // Plain Node may be too old for TypeScript.
  const ending = module === 'node:test' ? '.test.mjs' : (NODE_TEST.exec(neighbour)?.[0] ?? '')
  const path = posix.join(posix.dirname(neighbour), `hsmlab${ending}`)
  const source = template('hsmlab.test.js')
    .replace('node:test', module)
    .replace('.after(', module === 'node:test' ? '$&' : '.afterAll(')
  const isCommonJs = isJest && (ending.endsWith('.cjs') || (ending.endsWith('.js') && !isModule))
  return {
    path,
    text: isCommonJs ? source.replaceAll(/^import (?:\* as )?(.*) from (.*)/gm, 'const $1 = require($2)') : source,
    command: run,
    selector: shellWord(path),
    steps: [
      ...stepIf(
        project.folderWith('node_modules/hsmlab') === undefined,
        `Install hsmlab in this project: see ${hsmlabIn(project)}/docs/start/install.md`,
      ),
      ...stepIf(
        !manifest.includes('"@aws-sdk/client-kms"'),
        `Install the client of the first test:\n${packageManagerOf(project)} add -D @aws-sdk/client-kms`,
      ),
    ],
  }
}

const pytestTest = (project: Project): FirstTest => {
  const path = posix.join(posix.dirname(neighbourIn(project, PYTHON_TEST) ?? 'tests/a.py'), 'test_hsmlab.py')
  const install = `pip install ${shellWord(`./${hsmlabIn(project)}`)} pytest boto3`
  const requirements = project.files
    .filter((each) => /^requirements[^/]*\.txt$/.test(each))
    .map((each) => ` -r ${shellWord(each)}`)
  const isPackage = project.files.includes('setup.py') || project.read(PYTHON_FILES).includes('[build-system]')
  return {
    path,
    text: template('test_hsmlab.py'),
    command: 'pytest --hsmlab',
    selector: shellWord(path),
    steps: [
      `Install the plug-in in your virtual environment:\n${install}`,
      ...stepIf(
        !project.read(PYTHON_FILES).includes('--hsmlab'),
        "To enable it in every run, add this to pytest's configuration:\naddopts = --hsmlab",
      ),
    ],
    ciSteps: [
      'python3 -m venv .venv && echo "$PWD/.venv/bin" >> "$GITHUB_PATH"',
      `${install}${requirements.join('')}${isPackage ? ' -e .' : ''}`,
    ],
  }
}

const JUPITER = 'org.junit.jupiter:junit-jupiter:5.11.4'
/** Without this engine, the tests of JUnit 4 would no longer run. */
const VINTAGE = 'org.junit.vintage:junit-vintage-engine:5.11.4'
const LAUNCHER = 'org.junit.platform:junit-platform-launcher:1.11.4'
const OLD_SUREFIRE = 'Use maven-surefire-plugin 2.22 or newer, as Maven 3.9 does by default. Older ones skip JUnit 5.'
const NO_MODULE = 'This pom.xml runs no tests. Delete the new test, and run hsmlab init in the folder of a module.'
const NO_JAR = 'This hsmlab was built without Java. Install JDK 17 or newer, and then hsmlab again.'

const mavenDependency = (coordinates: string, scope = '<scope>test</scope>'): string => {
  const [group, name, version] = coordinates.split(':')
  return `<dependency>\n  <groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version>\n  ${scope}\n</dependency>`
}

/** The lines for Gradle are valid in both Groovy and Kotlin. */
const javaTest = (project: Project, tool: 'mvn' | 'gradle'): FirstTest => {
  const isMaven = tool === 'mvn'
  const [build, jar] = [project.read(isMaven ? POM : GRADLE_FILES), `${hsmlabIn(project)}/${JUNIT_JAR}`]
  const junit = [JUPITER, ...stepIf(!isMaven, LAUNCHER), ...stepIf(/>junit<|junit:junit:/.test(build), VINTAGE)]
  const libraries = /jupiter|spring-boot-starter-test|junit5/i.test(build) ? [] : junit
  const system = `<scope>system</scope><systemPath>\${project.basedir}/${jar}</systemPath>`
  const extension = isMaven ? mavenDependency('hsmlab:hsmlab-junit:0', system) : `testImplementation(files("${jar}"))`
  const missing = [
    ...stepIf(!build.includes('jce-provider/dist'), extension),
    ...libraries.map((each) => (isMaven ? mavenDependency(each) : `testImplementation("${each}")`)),
  ]
  const hasPlatform = /useJUnit(?:Platform|Jupiter)|surefire-plugin<\/artifactId>\s*<version>(?:3|2\.22)/.test(build)
  return {
    path: 'src/test/java/HsmlabTest.java',
    text: template('HsmlabTest.java'),
    command: `${project.files.includes(`${tool}w`) ? `./${tool}w` : tool} test`,
    selector: isMaven ? '-Dtest=HsmlabTest' : '--tests HsmlabTest',
    steps: [
      ...stepIf(!existsSync(join(project.folder, jar)), NO_JAR),
      ...stepIf(/<packaging>\s*pom/.test(build), NO_MODULE),
      ...stepIf(missing.length > 0, `Add to the dependencies of your build file:\n${missing.join('\n')}`),
      ...stepIf(!hasPlatform, isMaven ? OLD_SUREFIRE : 'Add to your build file:\ntasks.test { useJUnitPlatform() }'),
    ],
  }
}

const hasFile =
  (pattern: RegExp) =>
  ({ files }: Project): boolean =>
    files.some((path) => pattern.test(path))
const hasPackage =
  (name: string) =>
  (project: Project): boolean =>
    new RegExp(`"${name}[" ]`).test(project.read(PACKAGE_JSON)) ||
    project.files.some((path) => path.startsWith(`${name}.config.`))

export const RUNNERS: Readonly<Record<RunnerName, Runner>> = {
  vitest: {
    isUsed: hasPackage('vitest'),
    firstTest: (project) => nodeTest(project, 'vitest', 'node_modules/.bin/vitest run'),
  },
  jest: {
    isUsed: hasPackage('jest'),
    firstTest: (project) => nodeTest(project, '@jest/globals', 'node_modules/.bin/jest'),
  },
  maven: { isUsed: hasFile(POM), firstTest: (project) => javaTest(project, 'mvn') },
  gradle: { isUsed: hasFile(GRADLE_FILES), firstTest: (project) => javaTest(project, 'gradle') },
  pytest: {
    isUsed: (project) => hasFile(PYTHON_FILES)(project) || hasFile(PYTHON_TEST)(project),
    firstTest: pytestTest,
  },
  // A project in another language has a package.json too, for hsmlab.
  'node:test': {
    isUsed: (project) =>
      / --test\b|"@aws-sdk\//.test(project.read(PACKAGE_JSON)) ||
      (hasFile(PACKAGE_JSON)(project) && hasFile(/\.[cm]?[jt]s$/)(project)),
    firstTest: (project) => nodeTest(project, 'node:test', 'node --test'),
  },
}
