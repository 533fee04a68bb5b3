import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'
import { bundledProgram } from '../launch/bundled-program.ts'
import type { UpOptions } from '../launch/start-here.ts'
import { stopInstance } from '../launch/stop-instance.ts'
import { variablesOf } from '../variables/variables.ts'
import { dataIn } from './folder.ts'
import { type HostProcess, launchHost } from './launch-host.ts'

/** The options of a private instance. The host chooses its data folder. */
export type PrivateOptions = Omit<UpOptions, 'dataDirectory'>

/** Runs private instances for a command. `start` resolves to the whole environment for programs that use the instance. */
export interface Host extends Pick<HostProcess<PrivateOptions, Environment>, 'folder' | 'start' | 'guard'> {
  readonly dataDirectory: string
  /** Stops the instance, and removes the folder. */
  readonly close: () => Promise<void>
}

/** These variables name the sockets and addresses of another instance. */
const OF_ANOTHER_INSTANCE: ReadonlySet<string> = new Set([
  'HSMLAB_API_TOKEN',
  'HSMLAB_CA',
  'HSMLAB_ENDPOINT',
  'HSMLAB_LISTEN',
  'HSMLAB_PKCS11_SOCKET',
  'HSMLAB_SHARE',
  'HSMLAB_URL',
])

/** Starts a host process. `overrides` replace variables of the environment in all its instances. */
export const openHost = (overrides: Environment = {}): Host => {
  const host = launchHost<PrivateOptions, undefined>(bundledProgram('private-host'), overrides)
  const dataDirectory = dataIn(host.folder)

  const start = async (options: PrivateOptions): Promise<E.Either<Problem, Environment>> => {
    const inherited = Object.entries(options.environment).filter(([name]) => !OF_ANOTHER_INSTANCE.has(name))
    const environment = { ...Object.fromEntries(inherited), ...overrides }
    const started = await host.start({ ...options, environment })
    if (E.isLeft(started)) return started
    const variables = await variablesOf(dataDirectory)
    if (E.isLeft(variables)) return variables
    return E.right({ ...environment, ...Object.fromEntries(variables.right.map(({ name, value }) => [name, value])) })
  }

  return {
    folder: host.folder,
    dataDirectory,
    start,
    guard: host.guard,
    // The user's command may have stopped the instance, and started another one on its folder.
    close: () => host.close(() => stopInstance(dataDirectory)),
  }
}
