import type { Docker } from '../../src/docker/docker.ts'

type State = { isRunning: boolean; isPaused: boolean; isConnected: boolean }

/** A compose project: its folder, and the data folder that it mounts. */
export type Project = Readonly<{ project: string; folder: string; data?: string }>

const ZONES = ['us-east-1a', 'us-east-1b']
const SERVICES = ['operator', 'client-proxy', ...ZONES.flatMap((zone) => [`nats-${zone}`, `hsm-node-${zone}`])]

/** The state that each command requires and sets. Like docker, the fake refuses a container in another state. */
const COMMANDS: Readonly<Record<string, readonly [needs: Partial<State>, sets: Partial<State>]>> = {
  kill: [{ isRunning: true }, { isRunning: false, isPaused: false }],
  start: [{ isPaused: false }, { isRunning: true }],
  pause: [{ isRunning: true, isPaused: false }, { isPaused: true }],
  unpause: [{ isPaused: true }, { isPaused: false }],
  exec: [{ isRunning: true, isPaused: false }, {}],
  disconnect: [{ isConnected: true }, { isConnected: false }],
  connect: [{ isConnected: false }, { isConnected: true }],
}

/** An in-memory docker whose container ids are `PROJECT/SERVICE`. `done` lists the commands that changed a container. */
export const fakeDocker = (
  ...projects: ReadonlyArray<Project>
): Readonly<{ docker: Docker; done: string[]; harmed: () => ReadonlyArray<string> }> => {
  const all = projects.flatMap((own) =>
    SERVICES.map((service) => ({
      ...own,
      id: `${own.project}/${service}`,
      labels: { project: own.project, service, oneoff: 'False', 'project.working_dir': own.folder },
      state: { isRunning: true, isPaused: false, isConnected: true } as State,
    })),
  )
  const done: string[] = []
  const labelsOf = ({ labels }: (typeof all)[number]): ReadonlyArray<readonly [string, string]> =>
    Object.entries(labels).map(([name, value]) => [`com.docker.compose.${name}`, value])
  const inspected = (one: (typeof all)[number]): object => ({
    Id: one.id,
    State: { Running: one.state.isRunning, Paused: one.state.isPaused, FinishedAt: '' },
    Config: { Labels: Object.fromEntries(labelsOf(one)), Env: ['HSMLAB_CONTROLLER_URL=x'] },
    Mounts: [{ Source: one.data ?? '/volumes' }],
    NetworkSettings: { Networks: one.state.isConnected ? { region: {} } : {}, Ports: null },
  })
  const docker: Docker = async (args) => {
    const [command = ''] = args[0] === 'network' ? args.slice(1) : args
    const named = all.filter(({ id }) => args.includes(id))
    if (command === 'ls') return 'region'
    if (command === 'inspect') return JSON.stringify(named.map(inspected))
    if (command === 'ps') {
      const wanted = args.filter((word) => word.startsWith('label='))
      const fits = (one: (typeof all)[number]): boolean =>
        wanted.every((word) => labelsOf(one).some(([name, value]) => word === `label=${name}=${value}`))
      return all
        .filter(fits)
        .map(({ id }) => id)
        .join('\n')
    }
    const [needs = {}, sets = {}] = COMMANDS[command] ?? []
    for (const { id, state } of named) {
      if (JSON.stringify({ ...state, ...needs }) !== JSON.stringify(state)) throw new Error(`cannot ${command} ${id}`)
      Object.assign(state, sets)
      if (command !== 'exec') done.push(`${command} ${id}`)
    }
    return ''
  }
  const harmed = (): ReadonlyArray<string> =>
    all.filter(({ state }) => !state.isRunning || state.isPaused || !state.isConnected).map(({ id }) => id)
  return { docker, done, harmed }
}
