import * as E from 'fp-ts/lib/Either.js'
import { readDuration } from '@hsmlab/base'
import { type Fault, faultArguments, faultKind, isFaultName, readFault, valueFromArgument } from '@hsmlab/operator-api'

/** An action on the simulated cluster. `atMillis`: a whole number, in simulated time since the cluster was ready. */
export type Action = Readonly<{ atMillis: number }> &
  (Readonly<{ fault: Fault; forMillis?: number }> | Readonly<{ heal: string }>)

/** The parameters that determine a simulation run. `speed` is simulated seconds per real second. */
export type Link = Readonly<{ seed: string; speed: number; actions: ReadonlyArray<Action> }>

export const SPEEDS = [0.25, 0.5, 1, 2, 4] as const
/** Servers limit URLs to a few thousand characters. */
export const ACTIONS_MAX = 50
const SEED = /^[\w-]{1,40}$/
const EVERYTHING = 'all'

const readMillis = (word = ''): number | undefined => {
  const millis = readDuration(word)
  return millis === undefined ? undefined : Math.round(millis)
}
const secondsOf = (millis: number): string => `${millis / 1000}s`

/** Parses a fault from the arguments of `hsmlab chaos`: `kill-az us-east-1a`, `latency us-east-1a --millis 40`. */
const readWords = ([name = '', ...query]: ReadonlyArray<string>): E.Either<string, Fault> => {
  if (!isFaultName(name)) return readFault({ fault: name })
  const { target, required, optional } = faultKind(name)
  const params = { ...required, ...optional }
  const given: Record<string, unknown> = { fault: name }
  for (let i = 0; i < query.length; i += 1) {
    const word = query[i] ?? ''
    const flag = word.startsWith('--')
    const key = flag ? word.slice(2).replaceAll(/-([a-z])/g, (_all, letter: string) => letter.toUpperCase()) : target
    const param = key === undefined ? undefined : params[key]
    if (key === undefined || param === undefined) return E.left(`${name} does not take ${word}.`)
    if (flag && param.kind !== 'flag') i += 1
    given[key] = param.kind === 'flag' ? true : valueFromArgument(param, query[i] ?? '')
  }
  return readFault(given)
}

/** Parses `1s kill-az us-east-1a --for 20s` or `8.5s heal us-east-1a`, or returns an error message. */
export const readAction = (text: string): E.Either<string, Action> => {
  const [at, ...query] = text.trim().split(/\s+/)
  const atMillis = readMillis(at)
  if (atMillis === undefined) return E.left(`It begins with a time, such as 1.5s.`)
  const [name, what = EVERYTHING] = query
  if (name === 'heal') return E.right({ atMillis, heal: what })
  const [last, before] = [query.at(-1), query.at(-2)]
  const forMillis = before === '--for' ? readMillis(last) : undefined
  const fault = readWords(forMillis === undefined ? query : query.slice(0, -2))
  return E.map((read: Fault) => ({ atMillis, fault: read, ...(forMillis !== undefined && { forMillis }) }))(fault)
}

export const writeAction = (action: Action): string => {
  const at = secondsOf(action.atMillis)
  if ('heal' in action) return `${at} heal ${action.heal}`
  const lasts = action.forMillis === undefined ? '' : ` --for ${secondsOf(action.forMillis)}`
  return `${at} ${faultArguments(action.fault)}${lasts}`
}

/** Selects the faults to heal, in the form that the operator's methods expect. */
export const whichOf = (heal: string): Readonly<{ what?: string }> => (heal === EVERYTHING ? {} : { what: heal })

/** The default for a URL without parameters: a zone fails and recovers. */
const FIRST_VISIT = '?do=0.5s+kill-az+us-east-1b+--for+20s'

/** Parses `?seed=7&speed=2&do=1s+kill-az+us-east-1a`. `problems` has a sentence for each parameter that was ignored. */
export const readLink = (search: string): Readonly<{ link: Link; problems: ReadonlyArray<string> }> => {
  const given = new URLSearchParams(search === '' ? FIRST_VISIT : search)
  const problems: string[] = []
  const seed = given.get('seed') ?? '1'
  if (!SEED.test(seed)) problems.push('The seed has 1 to 40 letters and digits. This is the history of seed 1.')
  const speed = Number(given.get('speed') ?? 1)
  const isSpeed = SPEEDS.some((each) => each === speed)
  if (!isSpeed) problems.push(`The speed is one of ${SPEEDS.join(', ')}. Time runs at speed 1.`)
  const texts = given.getAll('do')
  if (texts.length > ACTIONS_MAX) problems.push(`A link holds ${ACTIONS_MAX} actions. The others were left out.`)
  const actions = texts.slice(0, ACTIONS_MAX).flatMap((text) => {
    const action = readAction(text)
    if (E.isRight(action)) return [action.right]
    problems.push(`“${text.slice(0, 100)}” was left out. ${action.left}`)
    return []
  })
  return {
    link: {
      seed: SEED.test(seed) ? seed : '1',
      speed: isSpeed ? speed : 1,
      actions: actions.toSorted((a, b) => a.atMillis - b.atMillis),
    },
    problems,
  }
}

export const writeLink = ({ seed, speed, actions }: Link): string => {
  const query = new URLSearchParams({ seed, speed: String(speed) })
  for (const action of actions) query.append('do', writeAction(action))
  return `?${query.toString()}`
}
