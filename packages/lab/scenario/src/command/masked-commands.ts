import type { Environment } from '@hsmlab/adapter-node/local'
import { READY_MADE } from '@hsmlab/instance/facts'
import { secretsIn } from '../file/secrets.ts'
import { type Commands, commands } from './commands.ts'

/** An injected error tells its reader how to heal it. That text is not the program's, and does not apply to a search. */
const INJECTED = /(?:^libhsmlab.*|[\s:-]*)hsmlab chaos \w+ asked for this error\.?(?: End it with: hsmlab chaos heal)?/g
export const withoutInjected = (line: string): string => line.replaceAll(INJECTED, '')

/** Creates the same command runner that scenarios use, with secrets masked in the output. `described`: see `secretsIn`. */
export const commandsOn = (variables: Environment, described: unknown, signal: AbortSignal): Commands => {
  const secrets = [
    READY_MADE.admin.password,
    READY_MADE.cryptoUser.password,
    ...secretsIn(variables, described).map(({ value }) => value),
  ]
  return commands({ variables, signal, now: () => performance.now(), secrets: () => secrets, edit: withoutInjected })
}
