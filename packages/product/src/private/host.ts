import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, withControl } from '@hsmlab/adapter-node/local'
import type { UpOptions } from '../launch/start-here.ts'
import { stopInstance } from '../launch/stop-instance.ts'
import type { Variable } from '../variables/remote-variables.ts'
import { variablesOf } from '../variables/variables.ts'
import { dataIn, removeTree } from './folder.ts'
import type { HostProcess } from './launch-host.ts'
import { launchPrivateHost } from './launch-private-host.ts'

/** The options of a private instance. The host chooses its data folder. */
export type PrivateOptions = Omit<UpOptions, 'dataDirectory'>

/** Runs private instances for a command. `start` resolves to the whole environment for programs that use the instance. */
export interface Host extends Pick<HostProcess<PrivateOptions, Environment>, 'folder' | 'start' | 'stop' | 'guard'> {
  readonly dataDirectory: string
  /** Like `start`, but repeated calls with the same object reset the running instance to its checkpoint, which is quicker. */
  readonly startOver: Host['start']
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

/**
 * Runs instances in `host`, by default a new process. `overrides` replace variables of the environment in all its instances. `select`
 * filters those that an instance adds.
 */
export const openHost = (
  overrides: Environment = {},
  select = (all: ReadonlyArray<Variable>): ReadonlyArray<Variable> => all,
  host = launchPrivateHost(overrides),
): Host => {
  const dataDirectory = dataIn(host.folder)

  let checkpoint:
    Readonly<{ options: PrivateOptions; environment: Environment; names: ReadonlyArray<string> }> | undefined

  const start: Host['start'] = async (options) => {
    checkpoint = undefined
    const inherited = Object.entries(options.environment).filter(([name]) => !OF_ANOTHER_INSTANCE.has(name))
    const environment = { ...Object.fromEntries(inherited), ...overrides }
    const started = await host.start({ ...options, environment })
    if (E.isLeft(started)) return started
    const variables = await variablesOf(dataDirectory)
    if (E.isLeft(variables)) return variables
    return E.right({
      ...environment,
      ...Object.fromEntries(select(variables.right).map(({ name, value }) => [name, value])),
    })
  }

  // Services on NATS have no checkpoints. A new instance takes the place of a reset that is refused.
  const succeeds = async (method: 'checkpoint' | 'reset'): Promise<boolean> =>
    E.isRight(await withControl(dataDirectory, ({ call }) => call(method, {})))
  const startOver: Host['start'] = async (options) => {
    if (checkpoint?.options === options) {
      const { names, environment } = checkpoint
      // Imported lazily, because it loads the definitions of all services, and `hsmlab run` does not need them.
      const { isState } = await import('../instance/data-contents.ts')
      // Programs keep their own files in the data folder, and a reset replaces only hsmlab's state.
      const added = (await readdir(dataDirectory)).filter((name) => !isState(name) && !names.includes(name))
      for (const name of added) await removeTree(join(dataDirectory, name))
      if (await succeeds('reset')) return E.right(environment)
    }
    const started = await start(options)
    if (E.isRight(started) && (await succeeds('checkpoint')))
      checkpoint = { options, environment: started.right, names: await readdir(dataDirectory) }
    return started
  }

  return {
    folder: host.folder,
    dataDirectory,
    start,
    startOver,
    stop: () => {
      checkpoint = undefined
      return host.stop()
    },
    guard: host.guard,
    // The user's command may have stopped the instance, and started another one on its folder.
    close: () => host.close(() => stopInstance(dataDirectory)),
  }
}
