import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { LOCAL_ERROR, type Problem, RecordedCall } from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { clockFollower, movedClock, onClock } from '../moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import { callText } from './text.ts'

const NONE = `No program has used a key since hsmlab started. Try: cloudhsm-cli, or pkcs11-tool (see hsmlab env).`

/** Implements `hsmlab calls`. */
export const showCalls = (instance: InstanceAddress, colour: Colour): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const answer = await control.call('calls', {})
    if (E.isLeft(answer)) return answer
    if (answer.right.calls.length === 0) return E.right(commandResult({ calls: [] }, NONE))
    const clock = await movedClock(instance)
    const calls = answer.right.calls.map(onClock(clock))
    const text = [...calls.map((call) => callText(call, colour)), ...clock.notes].join('\n')
    return E.right(commandResult({ calls: calls.map(RecordedCall.encode), ...clock.json }, text.trimEnd()))
  })

export type WatchOutput = Readonly<{
  print: (text: string) => void
  colour: Colour
  json: boolean
  onStop: (run: () => void) => void
}>

const LOOK_MILLIS = 500

/** Implements `hsmlab calls --watch`: prints each call once, until Ctrl-C or until the instance stops. */
export const watchCalls = (
  instance: InstanceAddress,
  { print, colour, json, onStop }: WatchOutput,
  warn: (text: string) => void,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(instance, async (control): Promise<E.Either<Problem, ExitCode>> => {
    const stopped = new Promise<'stopped'>((resolve) => onStop(() => resolve('stopped')))
    const readClock = clockFollower(instance, warn)
    const printed = new Set<string>()
    for (;;) {
      const answer = await Promise.race([control.call('calls', {}), stopped])
      if (answer === 'stopped') return E.right(EXIT.done)
      if (E.isLeft(answer)) return answer.left.code === LOCAL_ERROR.connectionClosed ? E.right(EXIT.done) : answer
      const fresh = answer.right.calls.filter(({ id }) => !printed.has(id))
      const timed = fresh.length === 0 ? [] : fresh.map(onClock(await readClock()))
      for (const call of timed.toSorted((a, b) => a.atMicros - b.atMicros)) {
        printed.add(call.id)
        print(json ? `${JSON.stringify(RecordedCall.encode(call))}\n` : `${callText(call, colour)}\n`)
      }
      await Promise.race([sleep(LOOK_MILLIS, undefined, { ref: false }), stopped])
    }
  })
