import * as E from 'fp-ts/lib/Either.js'
import type { Evidence } from '../evaluate/evidence.ts'
import type { Scenario } from '../file/scenario.ts'
import { keyNamesOf, runsCommands } from '../file/uses.ts'
import { poll } from '../ports/clock.ts'
import type { LogChecks, RunningInstance } from '../ports/instance.ts'
import { type OutageContext, outagesIn } from './outages.ts'
import { statusOf } from './prepare.ts'

/** The audit sink collects records twice per second. */
const AUDIT_MILLIS_MAX = 10_000

type FinalState = Pick<
  Evidence,
  | 'contents'
  | 'unread'
  | 'inventory'
  | 'audit'
  | 'gaps'
  | 'replay'
  | 'files'
  | 'passwords'
  | 'pidAfter'
  | 'outages'
  | 'deletedByCommands'
>

/** Collects the state of the instance after the load, for the promises and assertions. A service that does not answer leaves a gap. */
export const finalState = async (
  scenario: Scenario,
  instance: RunningInstance,
  checks: LogChecks,
  passwords: ReadonlyArray<string>,
  context: OutageContext & Pick<Evidence, 'labelOf'>,
): Promise<FinalState> => {
  const contents = await instance.contents()
  const { hsms, unread } = E.isRight(contents) ? contents.right : { hsms: [], unread: contents.left.message }
  const isCounted = scenario.assertions?.some(({ _tag }) => _tag === 'leaves') === true
  const inventory = isCounted ? await instance.inventory() : undefined
  let verified = await checks.audit()
  if (!verified.audit.holds)
    await poll(AUDIT_MILLIS_MAX, new AbortController().signal, async () => {
      verified = await checks.audit()
      return verified.audit.holds ? true : undefined
    })
  // Commands know the labels of the keys that the scenario names, and may delete them on purpose.
  const named = runsCommands(scenario) ? keyNamesOf(scenario).map(context.labelOf) : []
  const deleted = named.length === 0 ? undefined : await instance.deletedLabels()
  const history = await instance.faultHistory()
  return {
    contents: hsms,
    unread,
    inventory: inventory !== undefined && E.isRight(inventory) ? inventory.right : undefined,
    ...verified,
    replay: await checks.replay(),
    files: await instance.searchFiles(passwords),
    passwords: passwords.length,
    pidAfter: (await statusOf(instance))?.pid,
    deletedByCommands: new Set(
      named.filter((label) => deleted !== undefined && E.isRight(deleted) && deleted.right.has(label)),
    ),
    outages: E.isRight(history) ? outagesIn(history.right, context) : undefined,
  }
}
