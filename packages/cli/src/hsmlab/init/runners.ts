import type { RunnerName } from '../program/init-command.ts'
import type { FirstTest } from './first-test.ts'
import { GRADLE_FILES, javaTest, POM } from './java-test.ts'
import { bindingOf } from './node-client.ts'
import { nodeTest } from './node-test.ts'
import { hasPackage, PACKAGE_JSON } from './package-json.ts'
import type { Project } from './project.ts'
import { PYTHON_FILES, PYTHON_TEST, pythonTest } from './python-test.ts'

type Runner = Readonly<{
  isUsed: (project: Project) => boolean
  /** `isChosen`: the user has named this runner. */
  firstTest: (project: Project, isChosen: boolean) => FirstTest
}>

const hasFile =
  (pattern: RegExp) =>
  ({ files }: Project): boolean =>
    files.some((path) => pattern.test(path))

export const RUNNERS: Readonly<Record<RunnerName, Runner>> = {
  vitest: {
    isUsed: (project) => hasPackage(project, 'vitest'),
    firstTest: (project, isChosen) => nodeTest(project, 'vitest', isChosen),
  },
  jest: {
    isUsed: (project) => hasPackage(project, 'jest'),
    firstTest: (project, isChosen) => nodeTest(project, 'jest', isChosen),
  },
  maven: { isUsed: hasFile(POM), firstTest: (project) => javaTest(project, 'mvn') },
  gradle: { isUsed: hasFile(GRADLE_FILES), firstTest: (project) => javaTest(project, 'gradle') },
  pytest: {
    isUsed: (project) => hasFile(PYTHON_FILES)(project) || hasFile(PYTHON_TEST)(project),
    firstTest: pythonTest,
  },
  ava: {
    isUsed: (project) => hasPackage(project, 'ava'),
    firstTest: (project, isChosen) => nodeTest(project, 'ava', isChosen),
  },
  // A project in another language has a package.json too, for hsmlab.
  'node:test': {
    isUsed: (project) =>
      / --test\b|"@aws-sdk\//.test(project.read(PACKAGE_JSON)) ||
      bindingOf(project) !== undefined ||
      (hasFile(PACKAGE_JSON)(project) && hasFile(/\.[cm]?[jt]s$/)(project)),
    firstTest: (project, isChosen) => nodeTest(project, 'node:test', isChosen),
  },
}
