import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Program } from '@hsmlab/ports/programs'
import type { Enter } from '../own-network.ts'
import { type CommandResult, run } from '../run.ts'
import type { GitlabJob, WorkflowJob } from './page-files.ts'

/** The machine that runs a job. As in real CI, its environment has none of the test's hsmlab variables. */
export type Machine = Readonly<{ folder: string; env: NodeJS.ProcessEnv; enter: Enter; bash: Program }>

/** Parses the `GITHUB_ENV` file of a step: `NAME=VALUE`, or `NAME<<DELIMITER` and lines up to the delimiter. */
const readEnvFile = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...text.matchAll(/^(\w+)(?:=(.*)|<<(.+)\n([^]*?)\n\3)$/gm)].map(([, name = '', value, , lines = '']) => [
      name,
      value ?? lines,
    ]),
  )

/**
 * Runs the `run:` steps of a GitHub Actions job in order, each in its own shell. Only `GITHUB_ENV` and `GITHUB_PATH` pass variables between
 * steps ("Workflow commands for GitHub Actions"). Resolves to the result of the first failed step, or of the last step.
 */
export const runWorkflowJob = async ({ steps, env: jobEnv }: WorkflowJob, machine: Machine): Promise<CommandResult> => {
  let env: NodeJS.ProcessEnv = { ...machine.env, ...jobEnv }
  let last: CommandResult | undefined
  for (const [i, step] of steps.entries()) {
    if (step.run === undefined) continue
    const at = (name: string): string => join(machine.folder, `.step-${i}-${name}`)
    await writeFile(at('script'), step.run)
    await writeFile(at('env'), '')
    await writeFile(at('path'), '')
    const options = {
      cwd: machine.folder,
      // `npm ci` may build hsmlab.
      millisMax: 900_000,
      env: { ...env, ...step.env, GITHUB_ENV: at('env'), GITHUB_PATH: at('path') },
    }
    last = await run(...machine.enter(machine.bash, ['-e', at('script')]), options)
    if (last.status !== 0) return { ...last, text: `${step.run}\n${last.text}` }
    const PATH = `${(await readFile(at('path'), 'utf8')).replaceAll('\n', ':')}${env['PATH'] ?? ''}`
    env = { ...env, PATH, ...readEnvFile(await readFile(at('env'), 'utf8')) }
  }
  if (last === undefined) throw new Error('the job has no step to run')
  return last
}

/** Runs the lines of a GitLab job, in one shell. */
export const runGitlabJob = async ({ script, variables }: GitlabJob, machine: Machine): Promise<CommandResult> => {
  const path = join(machine.folder, '.job-script')
  await writeFile(path, script.join('\n'))
  const env = { ...machine.env, ...variables }
  return run(...machine.enter(machine.bash, ['-e', path]), { cwd: machine.folder, env })
}

/** Creates a project with these npm scripts, and a folder of commands that comes first on the job's PATH. */
export const makeProject = async (
  folder: string,
  commands: Readonly<Record<string, string>>,
  scripts: Readonly<Record<string, string>>,
): Promise<string> => {
  const bin = join(folder, 'bin')
  await mkdir(bin, { recursive: true })
  for (const [name, text] of Object.entries(commands)) {
    await writeFile(join(bin, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  }
  const project = join(folder, 'project')
  await mkdir(project)
  const manifest = { name: 'project', version: '1.0.0' }
  await writeFile(join(project, 'package.json'), JSON.stringify({ ...manifest, scripts }))
  const lock = { ...manifest, lockfileVersion: 3, requires: true, packages: { '': manifest } }
  await writeFile(join(project, 'package-lock.json'), JSON.stringify(lock))
  return project
}
