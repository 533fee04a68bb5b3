import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type ProductAddress, withControl } from '@hsmlab/adapter-node/local'
import { LOCAL_ERROR, type Problem, RecordedCall } from '@hsmlab/protocol/local'
import type { Colour } from '../colour.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import { callText } from './text.ts'

const NONE = `No program has used a key since hsmlab started. Try: cloudhsm-cli, or pkcs11-tool (see hsmlab env).`

/** Implements `hsmlab calls`. */
export const showCalls = (product: ProductAddress, colour: Colour): Promise<Outcome> =>
  withControl(product, async (control): Promise<Outcome> => {
    const answer = await control.call('calls', {})
    if (E.isLeft(answer)) return answer
    const { calls } = answer.right
    const text = calls.map((call) => callText(call, colour)).join('\n')
    return E.right(commandResult({ calls: calls.map(RecordedCall.encode) }, text === '' ? NONE : text.trimEnd()))
  })

export type Watching = Readonly<{
  print: (text: string) => void
  colour: Colour
  json: boolean
  onStop: (run: () => void) => void
}>

const LOOK_MILLIS = 500

/** Implements `hsmlab calls --watch`: prints each call once, until Ctrl-C or until the instance stops. */
export const watchCalls = (
  product: ProductAddress,
  { print, colour, json, onStop }: Watching,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(product, async (control): Promise<E.Either<Problem, ExitCode>> => {
    const stopped = new Promise<'stopped'>((resolve) => onStop(() => resolve('stopped')))
    const printed = new Set<string>()
    for (;;) {
      const answer = await Promise.race([control.call('calls', {}), stopped])
      if (answer === 'stopped') return E.right(EXIT.done)
      if (E.isLeft(answer)) return answer.left.code === LOCAL_ERROR.connectionClosed ? E.right(EXIT.done) : answer
      const { calls } = answer.right
      for (const call of calls.filter(({ id }) => !printed.has(id)).toSorted((a, b) => a.atMicros - b.atMicros)) {
        printed.add(call.id)
        print(json ? `${JSON.stringify(RecordedCall.encode(call))}\n` : `${callText(call, colour)}\n`)
      }
      await Promise.race([sleep(LOOK_MILLIS, undefined, { ref: false }), stopped])
    }
  })
