import { type Command, Option } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import type { CallFilter } from '@hsmlab/operator-api'
import { EXIT } from '../outcome.ts'
import { commandUnder, type Common, type Context } from './context.ts'

const NOTE = `
--follow lists every PKCS#11, Java, cloudhsm-cli and AWS call from now on, in
order, with its key, its HSM and the cause of a failure. It shows no PIN, key
value or data. For a single command, use: hsmlab run --calls -- COMMAND

Without --follow, the command shows where a few recent calls spent their time:
usual calls, refused calls, and calls in which the client asked another HSM.`

/** The filters of the list of calls. Each implies the option `flag`, which prints that list. */
export const addCallFilters = (command: Command, flag: string): Command =>
  command
    .addOption(
      new Option('--program <NAME>', 'list only the calls of programs whose name contains NAME').implies({
        [flag]: true,
      }),
    )
    .addOption(new Option('--failed', 'list only the calls that failed').implies({ [flag]: true }))

export const callFilterOf = ({ program = '', failed = false }: CallFilter): CallFilter => ({ program, failed })

export const addCallsCommand = (
  program: Command,
  { printOutcome, end, instance, print, warn, colour, io }: Context,
): void => {
  const calls = commandUnder(program, 'calls', 'Follow every call, or show where calls spend their time').option(
    '-f, --follow',
    'list every call until Ctrl-C; --json prints one per line',
  )
  addCallFilters(calls, 'follow')
    .addOption(
      new Option('--watch', 'print the steps of sampled calls until Ctrl-C; --json prints one per line').conflicts(
        'follow',
      ),
    )
    .addHelpText('after', NOTE)
    .action(async (options: Common & CallFilter & Readonly<{ watch?: true; follow?: true }>) => {
      const output = { print, colour, json: options.json === true }
      if (options.follow) {
        const { followCalls } = await import('../calls/follow.ts')
        const stop = new AbortController()
        io.onStopSignal(() => stop.abort())
        const onStart = (): void => warn('Following the calls from now on. Press Ctrl-C to stop.')
        const ended = await followCalls(
          instance(options),
          { ...output, filter: callFilterOf(options) },
          stop.signal,
          onStart,
        )
        return end(E.map(() => EXIT.done)(ended), options)
      }
      const { showCalls, watchCalls } = await import('../calls/calls.ts')
      if (options.watch !== true) return printOutcome(await showCalls(instance(options), colour), options)
      end(await watchCalls(instance(options), { ...output, onStop: io.onStopSignal }, warn), options)
    })
}
