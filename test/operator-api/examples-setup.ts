import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Program } from '@hsmlab/ports/programs'
import { type Arguments, makeHome, upOnWarmHost } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run, type RunOptions } from '../support/run.ts'

export const example = (name: string): string => join(root, 'examples', name)

export const NODE_TEST = ['--test', '--test-reporter', 'tap']

/** Runs a suite twice on one instance. In between, it leaves the faults of an interrupted test. Returns the output of both runs. */
export const twice = async (
  t: ExecutionContext,
  { cwd, env, up = [] }: RunOptions & Readonly<{ up?: Arguments }>,
  program: Program,
  ...args: Arguments
) => {
  const instance = await upOnWarmHost(t, await makeHome(t), '--allow-reset', ...up)
  const options = { cwd: cwd ?? instance.folder, env: { ...instance.env, ...env } }
  const first = await run(program, args, options)
  for (const fault of [
    ['call', 'C_Login', '--error', 'CKR_DEVICE_ERROR'],
    ['aws', 'kms:*', '--error', 'AccessDeniedException'],
  ]) {
    t.is((await instance.hsmlab('chaos', ...fault)).status, 0)
  }
  return [first.text, (await run(program, args, options)).text]
}
