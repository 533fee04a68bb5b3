import { lstatSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join, posix, relative } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { stringify } from 'yaml'
import { type Environment, tryFile } from '@hsmlab/adapter-node/local'
import { DEFAULT_HOME_REGION, regionProblem } from '@hsmlab/domain/cluster'
import { regionOfProfile } from '@hsmlab/instance'
import { commandResult, type Outcome } from '../outcome.ts'
import { findSettings } from '../program/find-settings.ts'
import { type InitOptions, RUNNER_NAMES } from '../program/init-command.ts'
import { openProject, type Project, template } from './project.ts'
import { type FirstTest, PACKAGE_JSON, packageManagerOf, RUNNERS, stepIf } from './runners.ts'

type NewFile = Readonly<{ path: string; text: string }>

const SCENARIO = 'hsmlab-scenario.yaml'

/** A workflow must be at the top of the repository, also if the project is in a subfolder. */
const workflowOf = (project: Project, test: FirstTest | undefined, hasScenario: boolean): NewFile => {
  const [top, manager] = [project.folderWith('.git') ?? project.folder, packageManagerOf(project)]
  const below = relative(top, project.folder).replaceAll('\\', '/')
  const steps = [...(test?.ciSteps ?? []), ...(test === undefined ? [] : [test.command])]
  const text = template('workflow.yml')
    .replace(/npm ci.*/, manager === 'npm' ? '$&' : `corepack enable && ${manager} install`)
    .replace(/(.*- run: )npm test\n/, (_, start: string) =>
      steps.map((step) => start + stringify(step, { lineWidth: 0 })).join(''),
    )
    .replace(/ *# Remove the incidents.*/s, hasScenario ? '$&' : '')
    .replace('path: hsmlab-reports\n', () => `path: ${stringify(posix.join(below, 'hsmlab-reports'))}`)
    .replace('jobs:', () =>
      below === '' ? 'jobs:' : `${stringify({ defaults: { run: { 'working-directory': below } } })}jobs:`,
    )
  return { path: relative(project.folder, join(top, '.github/workflows/hsmlab.yml')), text }
}

/** A part of a file would be kept by the next `init`, so a failed write removes it. */
const create = async (path: string, text: string): Promise<void> => {
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, '', { flag: 'wx' })
  try {
    await writeFile(path, text)
  } catch (cause) {
    await rm(path)
    throw cause
  }
}

const section = (title: string, lines: ReadonlyArray<string>): ReadonlyArray<string> =>
  stepIf(lines.length > 0, [title, ...lines].join('\n').replaceAll('\n', '\n  '))

/** Implements `hsmlab init` in `folder`. `command`: the user's program, or empty. Left: the Region is invalid, or a file cannot be written. */
export const init = async (
  folder: string,
  command: ReadonlyArray<string>,
  options: InitOptions,
  environment: Environment,
): Promise<Outcome> => {
  const { HSMLAB_REGION, AWS_REGION, AWS_DEFAULT_REGION } = environment
  const region =
    options.region ??
    (HSMLAB_REGION || AWS_REGION || AWS_DEFAULT_REGION || regionOfProfile(environment) || DEFAULT_HOME_REGION)
  const wrong = regionProblem(region)
  if (wrong !== undefined)
    return E.left({
      code: 'InvalidArgument',
      message: `Your AWS settings name the Region ${region}. ${wrong} Choose one with --region.`,
    })
  const project = openProject(folder)
  const runner = options.runner ?? RUNNER_NAMES.find((name) => RUNNERS[name].isUsed(project))
  const test = runner && RUNNERS[runner].firstTest(project)
  const { settings } = await findSettings(undefined, false, folder)
  const settingsPath = settings === undefined ? 'hsmlab.yaml' : relative(folder, settings.file)
  const hasScenario = command.length > 0 || project.files.includes(SCENARIO)
  if (options.ci === true && test === undefined && !hasScenario)
    return E.left({
      code: 'InvalidArgument',
      message: 'The CI job would test nothing. Add --runner NAME, or your program after --.',
    })
  const files: ReadonlyArray<NewFile> = [
    { path: settingsPath, text: template('hsmlab.yaml').replace(DEFAULT_HOME_REGION, region) },
    ...(test === undefined ? [] : [test]),
    ...(command.length === 0
      ? []
      : [{ path: SCENARIO, text: template(SCENARIO).replace('[./your-app]', () => JSON.stringify(command)) }]),
    ...(options.ci === true ? [workflowOf(project, test, hasScenario)] : []),
  ]
  const kept = files.map(({ path }) => path).filter((path) => lstatSync(join(folder, path), { throwIfNoEntry: false }))
  const created = files.filter(({ path }) => !kept.includes(path))
  for (const { path, text } of created) {
    const written = await tryFile(`${path} cannot be written`, () => create(join(folder, path), text))
    if (E.isLeft(written))
      return E.left({
        code: 'FileNotWritten',
        message: `${written.left}. Remove that cause, and run hsmlab init again.`,
      })
  }
  const manifest = project.read(PACKAGE_JSON)
  const isTracked = ['.git', 'node_modules'].every((name) => project.folderWith(name) === folder)
  const remaining = [
    ...stepIf(
      settings?.isProject === false,
      `Add the missing ones of these settings to ${settingsPath}:\nproject: true\nstrict: true\nrequire-hit: true`,
    ),
    ...stepIf(
      settings !== undefined && options.region !== undefined,
      `Set this in ${settingsPath}:\nregion: ${region}`,
    ),
    ...(test?.steps ?? [
      `No test runner was recognized. For a first test, add --runner with one of: ${RUNNER_NAMES.join(', ')}`,
    ]),
    ...stepIf(
      /"hsmlab":\s*"git/.test(manifest) && !project.read(/^\.npmrc$/).includes('allow-git'),
      'For later installations with npm 12, add this to .npmrc:\nallow-git=root',
    ),
    ...stepIf(
      options.ci === true && !manifest.includes('"hsmlab"'),
      'The CI job installs hsmlab from package.json. Add it there, and commit the lock file.',
    ),
    ...stepIf(isTracked && !project.read(/^\.gitignore$/).includes('node_modules'), 'Add node_modules to .gitignore.'),
  ]
  const commands = [
    test === undefined ? 'hsmlab run -- YOUR-TESTS' : `${test.command} ${test.selector}`,
    ...(hasScenario ? ['explore', 'run incidents'].map((name) => `hsmlab chaos ${name} --scenario ${SCENARIO}`) : []),
  ]
  const notes = new Map([
    [settingsPath, ` (strict, in ${region})`],
    [test?.path, ` (for ${runner})`],
  ])
  const text = [
    ...section(
      'Created:',
      created.map(({ path }) => path + (notes.get(path) ?? '')),
    ),
    ...section('Already there, and left unchanged:', kept),
    ...section(
      'Still to do:',
      remaining.map((step, index) => `${index + 1}. ${step.replaceAll('\n', '\n     ')}`),
    ),
    ...section('Run:', commands),
  ]
  return E.right(
    commandResult({ runner, created: created.map(({ path }) => path), kept, remaining, commands }, text.join('\n\n')),
  )
}
