import { cp, mkdir, symlink } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { SH } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../support/ci/machine.ts'
import { root } from '../support/repository.ts'
import { type CommandResult, run } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'

export const SERVICE = 'examples/node-service'

export type ServiceCopy = Readonly<{ folder: string; type: (lines: string) => Promise<CommandResult> }>

/** Links the example's dependencies into `folder`, so that a test needs no registry. */
export const linkDependencies = async (t: ExecutionContext, folder: string): Promise<void> => {
  await mkdir(join(folder, 'node_modules'))
  for (const name of ['pkcs11js', 'jose'] as const) await symlink(toolOf(t, name), join(folder, 'node_modules', name))
  await symlink(join(root, 'node_modules/@types'), join(folder, 'node_modules/@types'))
}

/** Copies the example, and returns a shell in the copy that has hsmlab and TypeScript on its PATH. */
export const copyService = async (t: ExecutionContext): Promise<ServiceCopy> => {
  const folder = await temporaryFolder(t)
  await cp(join(root, SERVICE), folder, { recursive: true, filter: (path) => !path.endsWith('node_modules') })
  await linkDependencies(t, folder)
  const env = { ...process.env, PATH: [join(root, 'node_modules/.bin'), process.env['PATH']].join(delimiter) }
  return { folder, type: (lines) => run(SH, ['-ec', lines], { cwd: folder, env, millisMax: 3_600_000 }) }
}
