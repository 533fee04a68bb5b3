import { system } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import type { Command, Recipe } from '@hsmlab/scenario'
import { commandsIn } from '../search/recipe.ts'

const DOCKER_RUN = /^docker (?:container )?run (.*)/
/** These commands bypass the wrapper that labels the containers of `docker run`. */
const OTHER_START =
  /^(?:sudo (?:-\S+ )*)?(?:\S*[/\\])?(?:docker|docker-compose|podman|nerdctl)(?:\.exe)? (?:\S+ )*?(?:run|up|exec|start)(?: |$)/
/** The usual options of `docker run` that take no value. */
const SWITCH =
  /^(?:-[ditPq]+|--(?:hsmlab|rm|init|detach|interactive|tty|privileged|read-only|publish-all|quiet|no-healthcheck))$/
/** Any way to pass the addresses of an instance. */
const CONNECTS = /--hsmlab|--env-file|HSMLAB_|AWS_ENDPOINT_URL|P11_KIT_|[$`]/

/** The names of the options before the image. */
const optionsIn = ([first = '', ...rest]: ReadonlyArray<string>): ReadonlyArray<string> => {
  if (!first.startsWith('-')) return []
  const isWhole = SWITCH.test(first) || /=|^-\w./.test(first)
  return [first.replace(/=.*/, ''), ...optionsIn(isWhole ? rest : rest.slice(1))]
}

const causeOf = (line: string): string | undefined => {
  const [, args] = DOCKER_RUN.exec(line) ?? []
  if (args === undefined)
    return OTHER_START.test(line) ? 'hsmlab cannot end a container that is started in this way' : undefined
  if (system.shell !== 'shell') return `hsmlab cannot end a container on ${system.name}, so use Linux or WSL`
  const options = optionsIn(args.split(' '))
  if (options.some((name) => /^(?:--detach|-[itPq]*d[itPq]*)$/.test(name)))
    return 'A detached container hides the exit of the program'
  return CONNECTS.test(args) ? undefined : "The container would not reach hsmlab's temporary instances"
}

/** Why a search or the incidents cannot test the container that a command starts. A line with several commands may start helpers too. */
export const containerProblem = (command: Command): Problem | undefined => {
  const isShell = typeof command !== 'string' && /^(?:ba)?sh$/.test(command[0]) && command[1] === '-c'
  const script = typeof command === 'string' ? command : isShell ? command[2] : undefined
  if (script !== undefined && /[;&|\n]/.test(script.trim())) return undefined
  const line =
    script ??
    [command]
      .flat()
      .map((each) => each.replaceAll(/\s/g, '_'))
      .join(' ')
  const cause = causeOf(
    line
      .trim()
      .replaceAll(/\s+/g, ' ')
      .replace(/^exec /, ''),
  )
  if (cause === undefined) return undefined
  return {
    code: 'InvalidArgument',
    message: `${cause}. Start the program with: docker run --hsmlab IMAGE (docs/explore/programs.md#containers)`,
  }
}

/** Why a search or the incidents cannot test one of the commands of a recipe. */
export const recipeProblem = (recipe: Recipe): Problem | undefined =>
  commandsIn(recipe).map(containerProblem).find(Boolean)
