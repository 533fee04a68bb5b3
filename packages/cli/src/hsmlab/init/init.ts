import { lstatSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join, posix, relative } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, tryFile } from '@hsmlab/adapter-node/local'
import { DEFAULT_HOME_REGION, regionProblem } from '@hsmlab/domain/cluster'
import { regionOfProfile } from '@hsmlab/instance'
import { withoutSecrets } from '@hsmlab/scenario/engine'
import { commandResult, type Outcome } from '../outcome.ts'
import { findSettings } from '../program/find-settings.ts'
import { type InitOptions, RUNNER_NAMES } from '../program/init-command.ts'
import { NO_SUITE, stepIf } from './first-test.ts'
import { dependencyOf, installationSteps } from './package-json.ts'
import { hsmlabIn, type NewFile, openProject, template } from './project.ts'
import { RUNNERS } from './runners.ts'
import { workflowOf } from './workflow.ts'

const SCENARIO = 'hsmlab-scenario.yaml'
const FIRST_RUN = `Run your existing tests once under "hsmlab run". Calls that AWS would refuse
then fail, without any fault. A client that ignores AWS_ENDPOINT_URL is not redirected.`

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
  const test = runner && RUNNERS[runner].firstTest(project, options.runner !== undefined)
  const { settings } = await findSettings(undefined, false, folder)
  const settingsPath = settings === undefined ? 'hsmlab.yaml' : relative(folder, settings.file)
  const [pages, isGo] = [posix.join(hsmlabIn(project), 'docs/testing'), project.files.includes('go.mod')]
  const goStep = stepIf(isGo, `For tests in Go, follow ${pages}/go.md`)
  const hasScenario = command.length > 0 || project.files.includes(SCENARIO)
  if (options.ci === true && test === undefined && !hasScenario)
    return E.left({
      code: 'InvalidArgument',
      message: ['The CI job would test nothing. Add --runner NAME, or your program after --.', ...goStep].join(' '),
    })
  const files: ReadonlyArray<NewFile> = [
    { path: settingsPath, text: template('hsmlab.yaml').replace(DEFAULT_HOME_REGION, region) },
    ...(test === undefined ? [] : [test]),
    ...(command.length === 0
      ? []
      : [
          {
            path: SCENARIO,
            text: template(SCENARIO).replace('[./your-app]', () =>
              JSON.stringify(withoutSecrets({ command }, environment).command),
            ),
          },
        ]),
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
    ...goStep,
    ...(test?.steps ??
      stepIf(
        !isGo,
        `No test runner was recognized. For a first test, add --runner with one of: ${RUNNER_NAMES.join(', ')}`,
      )),
    ...installationSteps(project),
    ...stepIf(
      project.folderWith('.pnp.cjs') !== undefined,
      "hsmlab's programs must be in node_modules. Add this to .yarnrc.yml, and run yarn install:\nnodeLinker: node-modules",
    ),
    ...stepIf(
      options.ci === true && dependencyOf(project, 'hsmlab') === undefined,
      'The CI job installs hsmlab from package.json. Add it there, and commit its tarball and the lock file.',
    ),
    ...stepIf(isTracked && !project.read(/^\.gitignore$/).includes('node_modules'), 'Add node_modules to .gitignore.'),
  ]
  const commands = [
    ...(test === undefined ? [] : [test.command]),
    ...(hasScenario ? ['explore', 'run incidents'].map((name) => `hsmlab chaos ${name} --scenario ${SCENARIO}`) : []),
    `hsmlab run -- ${test?.usualCommand ?? (isGo ? 'go test -count=1 ./...' : NO_SUITE)}`,
  ]
  const notes = [
    FIRST_RUN,
    ...(test?.notes ?? []),
    `The ready-made key alias/hsmlab is symmetric. For RSA or EC keys and your own aliases,\nsee ${pages}/fixtures.md`,
  ]
  const text = [
    ...section(
      'Created:',
      created.map(({ path }) => path + (path === settingsPath ? ` (strict, in ${region})` : '')),
    ),
    ...section('Already there, and left unchanged:', kept),
    ...section(
      'Still to do:',
      remaining.map((step, index) => `${index + 1}. ${step.replaceAll('\n', '\n     ')}`),
    ),
    ...section('Run:', commands),
    ...section(
      'Notes:',
      notes.map((note) => `- ${note.replaceAll('\n', '\n  ')}`),
    ),
  ]
  return E.right(
    commandResult(
      { runner, created: created.map(({ path }) => path), kept, remaining, commands, notes },
      text.join('\n\n'),
    ),
  )
}
