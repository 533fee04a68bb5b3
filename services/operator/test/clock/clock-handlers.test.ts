import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { dueWorkHandlers } from '@hsmlab/controller'
import type { ControllerHandle } from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import { clockHandlers } from '../../src/clock/clock-handlers.ts'

test('the time moves only after the controller has polled the HSMs', async (t) => {
  const steps: string[] = []
  let now = 0
  const region = dueWorkHandlers({
    now: () => now,
    nextDue: () => undefined,
    forwardTo: async (atMicros) => {
      now = atMicros
      steps.push('moved')
      return []
    },
  })
  const pollHsms: ControllerHandle['pollHsms'] = async () => {
    await new Promise((resolve) => void setImmediate(resolve))
    steps.push('polled')
    return E.right({})
  }
  const { clockForward } = clockHandlers({
    clock: virtualClock(),
    dueWork: [{ owner: 'region', ...region }],
    proxies: [],
    controller: { pollHsms } as ControllerHandle,
  })
  await clockForward({ millis: 60_000 }, { emit: async () => true, onGone: () => undefined })
  t.deepEqual(steps, ['polled', 'moved'])
})
