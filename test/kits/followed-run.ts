import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl } from '@hsmlab/adapter-node/local'
import { NODE, type Program } from '@hsmlab/ports/programs'
import { type Arguments, bin } from '../support/instance.ts'
import { launch, type CommandResult, run } from '../support/run.ts'
import type { Project } from './project.ts'

const PRINT_AND_WAIT = 'console.log(JSON.stringify(process.env)); process.stdin.resume()'

/** Runs a suite. `steps` has the lines that the suite appended to the file `steps`, and `begin NAME` for each test that it named. */
export type RunSuite = (
  variables: NodeJS.ProcessEnv,
  program: Program,
  ...args: Arguments
) => Promise<CommandResult & Readonly<{ steps: ReadonlyArray<string> }>>

/** Starts `hsmlab run` in a project, and follows the suites that use its instance, as a search does. */
export const followedRun = async (t: ExecutionContext, project: Project, ...options: Arguments): Promise<RunSuite> => {
  const child = launch(NODE, [bin('hsmlab'), 'run', ...options, '--', NODE, '-e', PRINT_AND_WAIT], {
    cwd: project.folder,
    env: project.env,
  })
  const closed = once(child, 'close')
  t.teardown(async () => {
    child.stdin.end()
    await closed
  })
  const [line] = (await once(createInterface(child.stdout), 'line')) as [string]
  const env = JSON.parse(line) as NodeJS.ProcessEnv
  const connect = async () => {
    const client = await connectControl(env['HSMLAB_DATA'] ?? '')
    if (E.isLeft(client)) return t.fail(client.left.message)
    t.teardown(client.right.close)
    return client.right
  }
  const [follower, other] = [await connect(), await connect()]
  await new Promise<void>((resolve) => {
    void follower.call('followSuite', {}, (event) => {
      if (event.type === 'following') return resolve()
      if (event.type === 'test') appendFileSync(project.file('steps'), `begin ${event.name}\n`)
      void other.call('continueSuite', {})
    })
  })
  return async (variables, program, ...args) => {
    await writeFile(project.file('steps'), '')
    const result = await run(program, args, { cwd: project.folder, env: { ...env, ...variables } })
    return { ...result, steps: (await readFile(project.file('steps'), 'utf8')).split('\n').slice(0, -1) }
  }
}
