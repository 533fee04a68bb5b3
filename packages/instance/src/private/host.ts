import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, withControl } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import type { UpOptions } from '../launch/start-here.ts'
import { stopInstance } from '../launch/stop-instance.ts'
import { START_CHECKPOINT } from '../reset/start-checkpoint.ts'
import { programEnvironment } from '../variables/program-environment.ts'
import { onlyServices, type Routing } from '../variables/service-endpoints.ts'
import { variablesOf } from '../variables/variables.ts'
import { dataIn, removeTree } from './folder.ts'
import type { HostProcess } from './launch-host.ts'
import { launchPrivateHost } from './launch-private-host.ts'
import type { LentInstance } from './loan-messages.ts'
import { type Lend, type LoanServer, serveLoans } from './serve-loans.ts'

/** The options of a private instance. */
export type PrivateOptions = Omit<UpOptions, 'dataDirectory'> &
  Readonly<{
    /** A data folder that stays after the stop. By default, the host chooses a temporary one. */
    keptFolder?: string | undefined
    /** The options that created the state in `stateFile`, if hsmlab has saved that state itself. */
    stateOrigin?: Pick<UpOptions, 'stateFile' | 'fixturesFile'>
  }>

/** Runs private instances for a command. `start` resolves to the whole environment for programs that use the instance. */
export interface Host extends Pick<
  HostProcess<PrivateOptions, Environment>,
  'folder' | 'start' | 'stop' | 'guard' | 'call' | 'exited'
> {
  /** The temporary data folder. */
  readonly dataDirectory: string
  /** The instance of the last start, if that start succeeded. */
  readonly instance: () => LentInstance | undefined
  /** Lets test kits borrow instances from `lend` until the next start or stop. Resolves to the variables that tell them so. */
  readonly lend: (lend: Lend) => Promise<E.Either<Problem, LoanServer['variables']>>
  /** Takes back all lent instances. */
  readonly endLoans: () => Promise<void>
  /** Like `start`, but repeated calls with the same object reset the running instance to its checkpoint, which is quicker. */
  readonly startOver: Host['start']
  /** Stops the instance, and removes the folder. */
  readonly close: () => Promise<void>
}

/** These variables name the sockets and addresses of another instance. */
export const OF_ANOTHER_INSTANCE: ReadonlySet<string> = new Set([
  'HSMLAB_API_TOKEN',
  'HSMLAB_CA',
  'HSMLAB_ENDPOINT',
  'HSMLAB_LISTEN',
  'HSMLAB_LISTENER',
  'HSMLAB_PKCS11_SOCKET',
  'HSMLAB_SHARE',
  'HSMLAB_URL',
])

/**
 * Runs instances in `host`, by default a new process. `overrides` replace variables of the environment in all its instances. `services`:
 * the only AWS services that programs reach there.
 */
export const openHost = (
  overrides: Environment = {},
  services?: Routing['services'],
  host = launchPrivateHost(overrides),
): Host => {
  const dataDirectory = dataIn(host.folder)

  let checkpoint:
    Readonly<{ options: PrivateOptions; environment: Environment; names: ReadonlyArray<string> }> | undefined

  let running: LentInstance | undefined
  let loans: LoanServer | undefined

  const endLoans = async (): Promise<void> => {
    await loans?.close()
    loans = undefined
  }
  const start: Host['start'] = async (options) => {
    await endLoans()
    checkpoint = running = undefined
    const inherited = Object.entries(options.environment).filter(([name]) => !OF_ANOTHER_INSTANCE.has(name))
    const environment = { ...Object.fromEntries(inherited), ...overrides }
    const started = await host.start({ ...options, environment })
    if (E.isLeft(started)) return started
    const folder = options.keptFolder ?? dataDirectory
    const all = await variablesOf(folder)
    if (E.isLeft(all)) return all
    const variables = onlyServices(all.right, services)
    running = { dataDirectory: folder, variables, settingsFile: options.origin?.file }
    return E.right(programEnvironment(variables, environment))
  }

  // Services on NATS have no checkpoints. A new instance takes the place of a reset that is refused.
  const succeeds = async (method: 'checkpoint' | 'reset'): Promise<boolean> =>
    E.isRight(await withControl(dataDirectory, ({ call }) => call(method, { name: START_CHECKPOINT })))
  const startOver: Host['start'] = async (options) => {
    await endLoans()
    if (checkpoint?.options === options) {
      const { names, environment } = checkpoint
      // Imported lazily, because it loads the definitions of all services, and `hsmlab run` does not need them.
      const { isState } = await import('../data-folder/data-contents.ts')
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
    stop: async () => {
      await endLoans()
      checkpoint = running = undefined
      return host.stop()
    },
    instance: () => running,
    lend: async (lend) => {
      await endLoans()
      const served = await serveLoans(host.folder, lend)
      if (E.isLeft(served)) return served
      loans = served.right
      return E.right(loans.variables)
    },
    endLoans,
    guard: host.guard,
    call: host.call,
    exited: host.exited,
    // The user's command may have stopped the instance, and started another one on its folder.
    close: async () => {
      await endLoans()
      await host.close(() => stopInstance(dataDirectory))
    },
  }
}
