import { join, posix, relative } from 'node:path'
import { stringify } from 'yaml'
import { type FirstTest, type JobStep, NO_SUITE, stepIf } from './first-test.ts'
import { dependencyOf, packageManagerOf, pinnedManagerOf } from './package-json.ts'
import { type NewFile, type Project, template } from './project.ts'

const CHECK = "Fail if hsmlab's tests were skipped or not found"

const linesOf = (steps: ReadonlyArray<JobStep | Readonly<{ name: string; run: string }>>): string =>
  steps
    .map((step) => stringify([typeof step === 'string' ? { run: step } : step], { lineWidth: 0 }))
    .join('')
    .replaceAll(/^(?=.)/gm, '      ')

/** Node has no Corepack. Its package provides `pnpm` and `yarn`, in the version that `packageManager` names. */
const installSteps = (project: Project): ReadonlyArray<string> => {
  const [manager, pinned] = [packageManagerOf(project), pinnedManagerOf(project)]
  if (manager !== 'npm') return ['npm install --global corepack', `${manager} install`]
  return [
    ...stepIf(pinned !== undefined, `npm install --global ${pinned}`),
    dependencyOf(project, 'hsmlab')?.endsWith('.tgz') === true ? 'npm ci' : 'npm ci --allow-git=root',
  ]
}

const testSteps = ({ ciSteps, ciCheck, usualCommand, hasMocks }: FirstTest): Parameters<typeof linesOf>[0] => [
  ...ciSteps,
  { name: CHECK, run: ciCheck },
  ...stepIf(usualCommand !== NO_SUITE, `${hasMocks === true ? '' : 'hsmlab run -- '}${usualCommand}`),
]

/** A workflow must be at the top of the repository, also if the project is in a subfolder. */
export const workflowOf = (project: Project, test: FirstTest | undefined, hasScenario: boolean): NewFile => {
  const below = relative(project.repository, project.folder).replaceAll('\\', '/')
  const text = template('workflow.yml')
    .replace(/.*npm ci\n/, () => linesOf([...(test?.ciSetUp ?? []), ...installSteps(project)]))
    .replace(/.*npm test\n/, () => (test ? linesOf(testSteps(test)) : ''))
    .replace(/ *# Remove the incidents.*/s, hasScenario ? '$&' : '')
    .replace('path: hsmlab-reports\n', () => `path: ${stringify(posix.join(below, 'hsmlab-reports'))}`)
    .replace('jobs:', () =>
      below === '' ? 'jobs:' : `${stringify({ defaults: { run: { 'working-directory': below } } })}jobs:`,
    )
  return { path: relative(project.folder, join(project.repository, '.github/workflows/hsmlab.yml')), text }
}
