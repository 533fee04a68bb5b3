import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { ADMIN, bin, type Instance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, type CommandResult, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** The settings of one program. Without `listener`, it uses the socket. `certificate` is a name that was given to `issue`. */
export type Settings = Readonly<{
  listener?: string | undefined
  clusterId?: string | undefined
  addresses?: ReadonlyArray<string> | undefined
  certificate?: string | undefined
  customerCa?: string | undefined
  options?: Readonly<Record<string, boolean>>
}>

/** A running `program.py`. `ask` resolves to the result of a command. */
export type RunningProgram = Readonly<{
  ask: (command: string) => Promise<string>
  errors: () => string
  stop: () => Promise<void>
}>

export const REFUSED = 'CKR_GENERAL_ERROR'

export const hasProgramTools = (t: ExecutionContext): boolean =>
  hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so', 'openssl')

/** Writes a settings file, and returns the environment of a client that has only this file. */
export const environmentWith = async (
  { file, data, env }: Instance,
  settings: Settings,
): Promise<NodeJS.ProcessEnv> => {
  const { listener, clusterId, addresses, certificate, customerCa = join(data, 'customerCA.crt'), options } = settings
  const folder = join(await mkdtemp(file('client-')), 'etc')
  const cluster = {
    hsm_ca_file: customerCa,
    servers: listener === undefined ? [] : [{ hostname: listener }],
    cluster_id: clusterId,
    hsm_addresses: addresses,
    ...(certificate && { client_cert_path: `../${certificate}.crt`, client_key_path: file(`${certificate}.key`) }),
    options,
  }
  await mkdir(folder)
  await writeFile(join(folder, 'own.cfg'), JSON.stringify({ clusters: [{ cluster }] }))
  return {
    PATH: process.env['PATH'],
    HSMLAB_PKCS11_MODULE: env['HSMLAB_PKCS11_MODULE'],
    CLOUDHSM_CONFIG_FILENAME: join(folder, 'own.cfg'),
    ...(listener === undefined && { HSMLAB_DATA: data }),
  }
}

/** Without `settings`, the program uses those of the data folder. It has not called C_Initialize yet. */
export const launchProgram = async (
  t: ExecutionContext,
  instance: Instance,
  settings?: Settings,
): Promise<RunningProgram> => {
  const env = settings === undefined ? instance.env : await environmentWith(instance, settings)
  const script = join(root, 'test/admission/program.py')
  const child = launch(toolOf(t, 'pytest with PyKCS11'), [script], { cwd: instance.folder, env })
  const exited = once(child, 'exit')
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
  let errors = ''
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  const stop = async (): Promise<void> => {
    killGroup(child)
    await exited
  }
  t.teardown(stop)
  return {
    ask: async (command) => {
      child.stdin.write(`${command}\n`)
      const line = await lines.next()
      return line.done === true ? `exited: ${errors}` : line.value
    },
    errors: () => errors,
    stop,
  }
}

/** Starts a program and stops it again. Resolves to its cluster's id, or to the return value of the failure. */
export const startOnce = async (t: ExecutionContext, instance: Instance, settings?: Settings): Promise<string> => {
  const program = await launchProgram(t, instance, settings)
  const result = await program.ask('start')
  await program.stop()
  return result
}

/** Runs `cloudhsm-cli` as the admin, with settings of its own. */
export const runAsAdmin = async (instance: Instance, settings: Settings, command: string): Promise<CommandResult> => {
  const env = { ...(await environmentWith(instance, settings)), CLOUDHSM_ROLE: ADMIN.role, CLOUDHSM_PIN: ADMIN.pin }
  return run(NODE, [bin('cloudhsm-cli'), ...command.split(' ')], { cwd: instance.folder, env })
}

/** Creates `NAME.key` and `NAME.crt` in the instance's folder. Without `issuer`, the certificate is a root. */
export const issue = async (
  t: ExecutionContext,
  { folder, file }: Instance,
  name: string,
  issuer?: string,
  days = 30,
): Promise<void> => {
  const openssl = async (line: string): Promise<void> => {
    const { status, text } = await run(toolOf(t, 'openssl'), line.split(' '), { cwd: folder })
    t.is(status, 0, text)
  }
  const request = `req -newkey rsa:2048 -nodes -keyout ${name}.key -subj /CN=${name}`
  if (issuer === undefined) return openssl(`${request} -x509 -days 3650 -out ${name}.crt`)
  await openssl(`${request} -out ${name}.csr`)
  await openssl(`x509 -req -in ${name}.csr -CA ${issuer}.crt -CAkey ${issuer}.key -days ${days} -out ${name}.crt`)
  await writeFile(file(`${name}.crt`), await readFile(file(`${issuer}.crt`)), { flag: 'a' })
}
