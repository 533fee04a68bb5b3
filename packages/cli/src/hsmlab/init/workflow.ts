import { join, posix, relative } from 'node:path'
import { stringify } from 'yaml'
import type { FirstTest, JobStep } from './first-test.ts'
import { dependencyOf, packageManagerOf } from './package-json.ts'
import { type NewFile, type Project, template } from './project.ts'

const CHECK = "Fail if hsmlab's tests were skipped or not found"

const linesOf = (steps: ReadonlyArray<JobStep | Readonly<{ name: string; run: string }>>): string =>
  steps
    .map((step) => stringify([typeof step === 'string' ? { run: step } : step], { lineWidth: 0 }))
    .join('')
    .replaceAll(/^(?=.)/gm, '      ')

const installCommand = (project: Project): string => {
  const manager = packageManagerOf(project)
  if (manager !== 'npm') return `corepack enable && ${manager} install`
  return dependencyOf(project, 'hsmlab')?.endsWith('.tgz') === true ? 'npm ci' : 'npm ci --allow-git=root'
}

/** A workflow must be at the top of the repository, also if the project is in a subfolder. */
export const workflowOf = (project: Project, test: FirstTest | undefined, hasScenario: boolean): NewFile => {
  const below = relative(project.repository, project.folder).replaceAll('\\', '/')
  const text = template('workflow.yml')
    .replace(/.*npm ci\n/, () => linesOf([...(test?.ciSetUp ?? []), installCommand(project)]))
    .replace(/.*npm test\n/, () => (test ? linesOf([...test.ciSteps, { name: CHECK, run: test.ciCheck }]) : ''))
    .replace(/ *# Remove the incidents.*/s, hasScenario ? '$&' : '')
    .replace('path: hsmlab-reports\n', () => `path: ${stringify(posix.join(below, 'hsmlab-reports'))}`)
    .replace('jobs:', () =>
      below === '' ? 'jobs:' : `${stringify({ defaults: { run: { 'working-directory': below } } })}jobs:`,
    )
  return { path: relative(project.folder, join(project.repository, '.github/workflows/hsmlab.yml')), text }
}
