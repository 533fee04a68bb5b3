import type { Command } from 'commander'
import { commandUnder, type Common, type Context } from './context.ts'

const NOTE = `
The command follows recent calls from the program to the HSM and back. It shows
normal calls, calls that failed over to another HSM, and refused calls with
their reason. Only a few calls per second are timed, so that the others stay fast.`

export const addCallsCommand = (
  program: Command,
  { printOutcome, end, instance, print, warn, colour, io }: Context,
): void => {
  commandUnder(program, 'calls', 'Show how long each step of recent calls took')
    .option('--watch', 'follow new calls until Ctrl-C; --json prints one per line')
    .addHelpText('after', NOTE)
    .action(async (options: Common & Readonly<{ watch?: true }>) => {
      const { showCalls, watchCalls } = await import('../calls/calls.ts')
      if (options.watch !== true) return printOutcome(await showCalls(instance(options), colour), options)
      const watching = { print, colour, json: options.json === true, onStop: io.onStopSignal }
      end(await watchCalls(instance(options), watching, warn), options)
    })
}
