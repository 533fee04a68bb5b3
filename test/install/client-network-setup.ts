import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { ownProgram, type Program } from '@hsmlab/ports/programs'
import { PIN, type Instance, USER1, type Arguments } from '../support/instance.ts'
import { type CommandResult, run } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'
import { makeFolder } from './installed.ts'

type Client = Readonly<{
  prefix: string
  cli: (...args: Arguments) => Promise<CommandResult>
  configure: (tool: 'cli' | 'pkcs11', ...args: Arguments) => Promise<CommandResult>
  /** Runs `pkcs11-tool` with the installed library, logged in. */
  asUser: (...args: Arguments) => Promise<CommandResult>
}>

export const installClient = async (
  t: ExecutionContext,
  instance: Instance,
  more: NodeJS.ProcessEnv = {},
): Promise<Client> => {
  const prefix = join(await makeFolder(t), 'opt/cloudhsm')
  const result = await instance.hsmlab('install-client', '--prefix', prefix)
  t.is(result.status, 0, result.text)
  await copyFile(join(instance.data, 'customerCA.crt'), join(prefix, 'etc/customerCA.crt'))
  const env = { PATH: process.env['PATH'], CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin, ...more }
  const start = (command: Program, args: Arguments): Promise<CommandResult> => run(command, args, { cwd: prefix, env })
  const login = ['--module', join(prefix, 'lib/libcloudhsm_pkcs11.so'), '--login', '--pin', PIN]
  return {
    prefix,
    cli: (...args) => start(ownProgram(join(prefix, 'bin/cloudhsm-cli')), args),
    configure: (tool, ...args) => start(ownProgram(join(prefix, `bin/configure-${tool}`)), args),
    asUser: (...args) => start(toolOf(t, 'pkcs11-tool'), [...login, ...args]),
  }
}

export const PAIR = ['--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--id', '05']
