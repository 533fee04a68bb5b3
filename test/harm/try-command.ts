import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { killGroup, launch, RUN_MILLIS_MAX } from '../support/run.ts'
import { difference, type Ledger, ledgerOf } from './ledger.ts'
import { type LivedIn, untilHsmsAgree } from './lived-in.ts'

/** `status` is `null` if the command did not exit by itself. */
export type CommandEnd = Readonly<{ status: number | null; stdout: string; stderr: string }>

/** Runs `hsmlab` as a script does. `interruptWhen`: Ctrl-C follows when this promise resolves. */
export const runOn = async (
  { folder, env }: LivedIn,
  args: ReadonlyArray<string>,
  interruptWhen?: (isOver: () => boolean) => Promise<unknown>,
): Promise<CommandEnd> => {
  const child = launch(NODE, [bin('hsmlab'), ...args], { cwd: folder, env })
  child.stdin.end()
  const late = setTimeout(() => killGroup(child), RUN_MILLIS_MAX)
  const interrupted = interruptWhen?.(() => child.exitCode !== null).then(() => child.kill('SIGINT'))
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit'), interrupted])
  clearTimeout(late)
  return { status: child.exitCode, stdout, stderr }
}

/** Waits until the cluster has settled, and compares its ledger with an earlier one. */
export const changesSince = async (instance: LivedIn, before: Ledger): Promise<ReturnType<typeof difference>> => {
  await untilHsmsAgree(instance, instance.hsmIds.length)
  return difference(before, await ledgerOf(instance))
}

/** The losses whose names are not in the text. */
export const unnamed = (lost: Ledger, warning: string): Ledger =>
  lost.filter((line) => !warning.includes(`"${line.split(' ')[1]}"`))
