import { composeCommand, shellWord } from '@hsmlab/base'

/** `docker compose start` and a plain `up` follow `depends_on`, so they would end other outages too. */
const UP = 'up -d --no-deps'

/** Each command acts only on the containers that it names, in Compose 2 and in docker-compose 1.29. */
const COMPOSE_ACTIONS = {
  start: { command: `${UP} --no-recreate`, canCreate: true },
  recreate: { command: `${UP} --force-recreate`, canCreate: true },
  'accept-loss': { command: 'run --rm instance accept-loss', canCreate: true },
  restart: { command: 'restart', canCreate: false },
  stop: { command: 'stop', canCreate: false },
  unpause: { command: 'unpause', canCreate: false },
  logs: { command: 'logs --tail 5', canCreate: false },
} as const

type Action =
  | Readonly<{ _tag: keyof typeof COMPOSE_ACTIONS; containers: ReadonlyArray<string> }>
  | Readonly<{ _tag: 'heal'; faultId: string }>

/** The steps that end an outage. `fullPlaces` has the names under which a fault could simulate the full disk. */
export type Fix = ReadonlyArray<Readonly<{ advice: string; action?: Action; fullPlaces?: ReadonlyArray<string> }>>

export const MAKE_ROOM_ADVICE = 'Make room on the disk. hsmlab then recovers by itself.'
export const makeRoom = (...fullPlaces: ReadonlyArray<string>): Fix => [{ advice: MAKE_ROOM_ADVICE, fullPlaces }]

/** The containers that a fix acts on. */
export const containersOf = (fix: Fix = []): ReadonlyArray<string> =>
  fix.flatMap(({ action }) => (action === undefined || action._tag === 'heal' ? [] : action.containers))

const commandOf = (
  action: Action,
  { COMPOSE_PROJECT_NAME: project, ...variables }: Readonly<Record<string, string | undefined>>,
): string => {
  if (action._tag === 'heal') return `hsmlab chaos heal ${action.faultId}`
  const { command, canCreate } = COMPOSE_ACTIONS[action._tag]
  // A new container would get the variables of the user's present shell.
  const assignments = Object.entries(canCreate ? variables : {}).map(
    ([name, value = '']) => `${name}=${shellWord(value)}`,
  )
  return [...assignments, composeCommand(project, command), ...action.containers].join(' ')
}

/** One line of the form `advice: command` for each step. `variables` are those with which the composition was started. */
export const fixText = (fix: Fix, variables: Readonly<Record<string, string | undefined>>): string =>
  fix
    .map(({ advice, action }) => (action === undefined ? advice : `${advice}: ${commandOf(action, variables)}`))
    .join('\n')
