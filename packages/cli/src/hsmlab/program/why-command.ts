import type { Command } from 'commander'
import { commandUnder, type Common, type Context, wholeNumber } from './context.ts'
import { writeText } from '../write-text.ts'

const NOTE = `
The list has the refused calls of PKCS#11, Java and OpenSSL programs, of
cloudhsm-cli, and of AWS clients. The newest call is last. Repeated refusals
with the same cause are shown once, with a count. The list has the last 200
causes each for programs and for AWS calls, and a restart or a reset clears it.
"hsmlab audit report" has older refusals. A request that cloudhsm-cli or a Java
builder refuses by itself is not listed. Nor is a buffer that is too small, an
attribute that an object lacks, or a dry run.

In JSON, "faults" and "outages" are those that affected the call, "component" is
the HSM or service that failed, and "restarts" says when a service's list began.

The list also has searches that found no key, until the program finds or
creates that key. No other command counts them as failures. In JSON they are
"emptySearches", with one of these reasons: not-shared, not-logged-in,
other-attributes, other-class, created-later, renamed, deleted, not-on-hsm,
lost, other-cluster, no-such-key, or unknown if a log could not be read.
The last 100 names are kept. --follow --json prints them to standard error.

A test suite has an instance of its own. Pass the HSMLAB_DATA of the test as
--data. If neither is given, the command lists the running ones.`

const LAST_MAX = 10_000

export const addWhyCommand = (program: Command, { printOutcome, end, instance, print, colour, io }: Context): void => {
  commandUnder(program, 'why', 'Show why recent calls failed, and how to fix them')
    .option('-n, --last <COUNT>', 'number of refusals to show', wholeNumber(0, LAST_MAX), 10)
    .option('-f, --follow', 'follow new refusals until Ctrl-C; --json prints one per line')
    .option('--all', 'also show the harmless calls with which libraries probe for features; --json always does')
    .addHelpText('after', NOTE)
    .action(async (options: Common & Readonly<{ last: number; follow?: true; all?: true }>) => {
      const { followRefusals, showRefusals, suitesHint } = await import('../why.ts')
      const foldsProbes = options.all !== true && options.json !== true
      const asked = { instance: instance(options), last: options.last, foldsProbes, colour }
      const warn = (text: string): void => writeText(io.errors, `${text}\n`)
      if (options.follow !== true) printOutcome(await showRefusals(asked), options)
      else
        end(await followRefusals(asked, { json: options.json === true, print, warn, onStop: io.onStopSignal }), options)
      const isNamed =
        options.data !== undefined || typeof asked.instance !== 'string' || Boolean(io.environment['HSMLAB_DATA'])
      const hint = isNamed || options.json === true ? undefined : await suitesHint()
      if (hint !== undefined) warn(hint)
    })
}
