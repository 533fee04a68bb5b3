import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Enter } from '../own-network.ts'
import { bin, PIN } from '../instance.ts'
import { toolOf } from '../tools.ts'
import { type Machine, makeProject } from './run-job.ts'

export const temporaryFolder = async (t: ExecutionContext): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-ci-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  return folder
}

/** Simulates hsmlab as a dependency of the project: `npm ci` links its executable. */
const LINKS = `mkdir -p node_modules/.bin && ln -s '${bin('hsmlab')}' node_modules/.bin/hsmlab`
const SIGNS = `pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin ${PIN} --keygen --key-type AES:32 --private --sensitive --label ci`

/** Simulates a CI runner: all ports are free, hsmlab is not configured, and the project is checked out. */
export const makeMachine = async (
  t: ExecutionContext,
  enter: Enter,
  env: NodeJS.ProcessEnv,
  commands: Readonly<Record<string, string>> = {},
): Promise<Machine> => {
  const folder = await temporaryFolder(t)
  const project = await makeProject(folder, commands, { postinstall: LINKS, test: SIGNS })
  const PATH = `${join(folder, 'bin')}:${process.env['PATH'] ?? ''}`
  return { folder: project, enter, bash: toolOf(t, 'bash'), env: { PATH, HOME: folder, ...env } }
}
