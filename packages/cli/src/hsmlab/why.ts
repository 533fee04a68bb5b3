import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { type ExplainedSearch, timeText } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { runningTemporaryFolders } from '@hsmlab/instance'
import { isFailure, isProbe, LOCAL_ERROR, type Problem, type Refusal, type RefusalRestart } from '@hsmlab/operator-api'
import { type Colour, verbatim } from './colour.ts'
import { causeText } from './status/diagnosis-text.ts'
import { clockFollower, movedClock, onClock } from './moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from './outcome.ts'
import { ownShell } from './own-shell.ts'
import { searchFollower, withCauses } from './why-searches.ts'

const NONE = 'Nothing was refused since each service last started.'
const LOOK_MILLIS = 250

const probesText = (probes: ReadonlyArray<Refusal>): string => {
  const calls = new Set(probes.map(({ call }) => call))
  return `Not shown: probes that are usually harmless (${[...calls].join(', ')}). To see them: hsmlab why --all`
}

const rowLines = (rows: Readonly<Record<string, string | undefined>>, faint: Colour['faint']): ReadonlyArray<string> =>
  Object.entries(rows).flatMap(([name, text]) =>
    text === undefined ? [] : `  ${faint(`${name}:`.padEnd(7))} ${visible(text)}`,
  )

const searchText = (search: ExplainedSearch, { faint, strong }: Colour): string => {
  const { atMicros, program, count, caller, sought, cause, cure } = search
  const about = [visible(program), count === 1 ? [] : `${count} times`, 'not counted as a failure'].flat().join(', ')
  return [
    `${timeText(atMicros)} UTC  ${strong('Search')}  no key found  ${faint(`(${about})`)}`,
    ...rowLines({ Caller: caller, About: verbatim(sought), Cause: cause, Fix: cure }, faint),
  ].join('\n')
}

const refusalText = (refusal: Refusal, { bad, faint, strong }: Colour): string => {
  const { atMicros, client, call, code, count, caller, resource, cause, cure, program, keyLabel, faults } = refusal
  const who = program === undefined || program === client ? client : `${visible(program)}, ${client}`
  const about = [who, count === 1 ? [] : `${count} times`, isFailure(refusal) ? [] : 'usually expected']
    .flat()
    .join(', ')
  const rows = {
    Caller: caller,
    About: resource && verbatim(resource),
    Key: keyLabel && verbatim(keyLabel),
    Cause: cause,
    Outage: refusal.outages?.join(' '),
    Faults: faults?.join('; '),
    Fix: cure,
  }
  return [
    `${timeText(atMicros)} UTC  ${strong(visible(call))}  ${bad(visible(code))}  ${faint(`(${about})`)}`,
    ...rowLines(rows, faint),
  ].join('\n')
}

const silentText = (service: string): string =>
  `The service ${service} does not answer, so its refusals are missing. See: hsmlab status`

const restartText = (restarts: ReadonlyArray<RefusalRestart>): ReadonlyArray<string> => {
  const starts = restarts.map(({ service, atMicros }) => `${service} at ${timeText(atMicros)} UTC`)
  return restarts
    .slice(0, 1)
    .map(({ text }) => `A restart or a reset has emptied this list: ${starts.join(', ')}. ${text}`)
}

/** A later diagnosis may add an outage to a refusal that was printed already. */
const identityOf = (refusal: Refusal): string => JSON.stringify({ ...refusal, outages: undefined })

const lastOf = <A>(entries: ReadonlyArray<A>, count: number): ReadonlyArray<A> =>
  entries.slice(Math.max(0, entries.length - count))

/** `last`: the number of recent refusals to print. `foldsProbes`: one line replaces the probes of libraries. */
export type WhyOptions = Readonly<{ instance: InstanceAddress; last: number; foldsProbes: boolean; colour: Colour }>

/** Implements `hsmlab why`. */
export const showRefusals = ({ instance, last, foldsProbes, colour }: WhyOptions): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const answer = await control.call('refusals', { withSearches: true })
    if (E.isLeft(answer)) return answer
    const { refusals: listed, silent, outages, emptySearches: searches = [], restarts: starts = [] } = answer.right
    const probes = foldsProbes ? listed.filter(isProbe) : []
    const all = listed.filter((each) => !probes.includes(each))
    const clock = all.length + searches.length + starts.length === 0 ? undefined : await movedClock(instance)
    const refusals = clock === undefined ? [] : lastOf(all, last).map(onClock(clock))
    const emptySearches =
      clock === undefined ? [] : (await withCauses(instance, lastOf(searches, last))).map(onClock(clock))
    const restarts = clock === undefined ? [] : starts.map(onClock(clock))
    const earlier = all.length - refusals.length + searches.length - emptySearches.length
    const parts = [
      ...(probes.length === 0 ? [] : [colour.faint(probesText(probes))]),
      ...(earlier === 0
        ? []
        : [
            colour.faint(
              `Not shown: ${earlier} earlier. To see them: hsmlab why ${all.some(isProbe) ? '--all ' : ''}--last ${Math.max(all.length, searches.length)}`,
            ),
          ]),
      ...[...emptySearches, ...refusals]
        .sort((a, b) => a.atMicros - b.atMicros)
        .map((each) => ('sought' in each ? searchText(each, colour) : refusalText(each, colour))),
      ...(outages ?? []).map((cause) => causeText(cause, colour)),
      ...silent.map(silentText),
    ]
    return E.right(
      commandResult(
        {
          refusals,
          silent,
          ...(restarts.length > 0 && { restarts }),
          ...(emptySearches.length > 0 && { emptySearches }),
          ...(outages && { outages }),
          ...clock?.json,
        },
        [...(parts.length === 0 ? [NONE] : parts), ...restartText(restarts), ...(clock?.notes ?? [])].join('\n\n'),
      ),
    )
  })

/** The commands for the temporary instances that are running, because a second shell lacks the variables of a test. */
export const suitesHint = async (): Promise<string | undefined> => {
  const commands = (await runningTemporaryFolders()).map((folder) => `  hsmlab why --data ${ownShell().word(folder)}`)
  const title = 'A test suite or "hsmlab run" is running with its own instance. To see its refusals:'
  return commands.length === 0 ? undefined : [title, ...commands].join('\n')
}

export type FollowOutput = Readonly<{
  json: boolean
  print: (text: string) => void
  warn: (text: string) => void
  onStop: (run: () => void) => void
}>

/** Implements `hsmlab why --follow`: prints each refusal once, until Ctrl-C or until the instance stops. */
export const followRefusals = (
  { instance, last, foldsProbes, colour }: WhyOptions,
  { json, print, warn, onStop }: FollowOutput,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(instance, async (control): Promise<E.Either<Problem, ExitCode>> => {
    const stopping = new AbortController()
    onStop(() => stopping.abort())
    const readClock = clockFollower(instance, warn)
    let known: ReadonlySet<string> | undefined
    const settled = searchFollower(last)
    const [probed, started] = [new Set<string>(), new Set<number>()]
    let wereSilent: ReadonlyArray<string> = []
    while (!stopping.signal.aborted) {
      const answer = await control.call('refusals', { withSearches: true })
      if (E.isLeft(answer)) return answer.left.code === LOCAL_ERROR.connectionClosed ? E.right(EXIT.done) : answer
      const { refusals: listed, silent, outages = [], emptySearches = [], restarts = [] } = answer.right
      const newStarts = restarts.filter(({ atMicros }) => !started.has(atMicros))
      if (newStarts.length > 0) restartText(newStarts.map(onClock(await readClock()))).forEach(warn)
      for (const { atMicros } of newStarts) started.add(atMicros)
      const probes = foldsProbes ? listed.filter(isProbe) : []
      const refusals = listed.filter((each) => !probes.includes(each))
      if (probes.some(({ call }) => !probed.has(call))) warn(probesText(probes))
      for (const { call } of probes) probed.add(call)
      const fresh =
        known === undefined ? lastOf(refusals, last) : refusals.filter((each) => !known?.has(identityOf(each)))
      const timed = fresh.length === 0 ? [] : fresh.map(onClock(await readClock()))
      for (const refusal of timed) print(json ? `${JSON.stringify(refusal)}\n` : `${refusalText(refusal, colour)}\n\n`)
      for (const search of await withCauses(instance, settled(emptySearches, performance.now()))) {
        const text = searchText(onClock(await readClock())(search), colour)
        // Each line of JSON is a refusal.
        if (json) warn(text)
        else print(`${text}\n\n`)
      }
      const newlySilent = silent.filter((service) => !wereSilent.includes(service))
      if (newlySilent.length > 0) for (const { text } of outages) warn(`Outage: ${text}`)
      for (const service of newlySilent) warn(silentText(service))
      // Remembers printed refusals while a service is unresponsive, because the service will report them again.
      const kept = silent.length > 0 ? (known ?? []) : []
      known = new Set([...kept, ...refusals.map(identityOf)])
      wereSilent = silent
      await sleep(LOOK_MILLIS, undefined, { signal: stopping.signal }).catch(() => undefined)
    }
    return E.right(EXIT.done)
  })
