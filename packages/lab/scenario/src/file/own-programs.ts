import type * as t from 'io-ts'
import { isObject, shellWord } from '@hsmlab/base'
import { count, described, duration, type Field, flag, form, object, text, word, written } from './codecs.ts'

/** A line for `sh -c` (on Windows for `cmd /c`), or a program and its arguments, which run without a shell. */
export type Command = string | readonly [string, ...string[]]

const isText = (value: unknown): value is string => typeof value === 'string' && !value.includes('\0')

export const command: Field<Command> = written(
  'a line for the shell, or a list of a program and its arguments',
  { anyOf: [form(/\S/), { type: 'array', items: { type: ['string', 'number'] }, minItems: 1 }] },
  (value): Command | undefined => {
    if (!Array.isArray(value)) return isText(value) && value.trim() !== '' ? value : undefined
    const [program, ...rest] = value.map((each: unknown) => (typeof each === 'number' ? String(each) : each))
    return isText(program) && program !== '' && rest.every(isText) ? [program, ...rest] : undefined
  },
)

/** Formats a command as a shell line. */
export const commandText = (own: Command): string =>
  typeof own === 'string' ? own.trim() : own.map(shellWord).join(' ')

/** A placeholder in URLs for the free port that the scenario's `program` receives in the variable PORT. */
export const PORT = '$PORT'

export const withPort = (address: string, port: number): string => address.replaceAll(PORT, String(port))

const HTTP = /^https?:\/\//

const url = written('a URL that begins with http:// or https://', form(HTTP), (value) =>
  typeof value === 'string' && HTTP.test(value) && URL.canParse(withPort(value, 1)) ? value : undefined,
)

const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/
const HEADER_VALUE = /^[\t\x20-\x7e]*$/

const headers = written(
  'names of headers with their values, in ASCII',
  { type: 'object', additionalProperties: { type: ['string', 'number'] } },
  (value): Readonly<Record<string, string>> | undefined => {
    if (!isObject(value)) return undefined
    const all = Object.entries(value).map(([key, own]) => [key, typeof own === 'number' ? String(own) : own] as const)
    const fit = all.flatMap(([key, own]) =>
      HEADER_NAME.test(key) && typeof own === 'string' && HEADER_VALUE.test(own) ? [[key, own] as const] : [],
    )
    return fit.length === all.length ? Object.fromEntries(fit) : undefined
  },
)

/** The settings of a client of the kind `http`. */
export const REQUEST = {
  url: described('The URL of a request. "$PORT" stands for the port of the program.', url),
  method: described(
    'Default: GET, or POST if there is a body.',
    word('method', ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE']),
  ),
  headers: described('The headers of a request.', headers),
  body: described('The body of a request.', text),
}

/** How the user's deployment configures its client. */
export const DEPLOYMENT = {
  configure: described('Configures the client once, as when an image is built.', command),
  reconfigure: described('Repeats "configure" before each start of the program.', flag),
}

/** The default time limit of a command or a request. */
export const TIMEOUT_MILLIS = 60_000

const SERVICE = /^[\w.-]+$/

const service = written('the name of a service in a compose file', form(SERVICE), (value) =>
  typeof value === 'string' && SERVICE.test(value) ? value : undefined,
)

export const ready = object(
  'ready',
  {},
  {
    url: described('This URL must succeed.', url),
    port: described('This port must be open.', count(1, 65_535)),
    output: described('A line of output must contain this text.', text),
    within: described('The time limit. Default: 30s.', duration),
  },
)
export type ReadyConditions = t.TypeOf<typeof ready>

/** A command or a container that runs for the duration of the load. */
export const program = object(
  'program',
  {},
  {
    command: described('Starts the server, which gets a free port in PORT.', command),
    service: described(
      'With --docker: your container. hsmlab starts it if it is stopped, and afterwards returns it to its previous state.',
      service,
    ),
    ready: described('The program is ready when all these conditions hold.', ready),
  },
)
