import test from 'ava'
import { virtualClock } from '@hsmlab/ports/memory'
import type { ApplicationState } from '../src/state.ts'
import { throttleFault } from '../src/throttle-fault.ts'

const limitedFault = () => {
  const clock = virtualClock()
  const fault = throttleFault(clock)
  fault.set(150)
  return { clock, fault }
}

const newApplication = () => ({ closed: false }) as ApplicationState

test('only the time between single commands counts as a pause', async (t) => {
  for (const [pauseMillis, expected] of [
    [0, [true, true, true, true]],
    [100, [true, true, false, false]],
  ] as const) {
    const { clock, fault } = limitedFault()
    for (const isThrottled of expected) {
      await clock.advance(pauseMillis + 200)
      const endProcess = fault.excludeProcess(200)
      const application = newApplication()
      await clock.advance(200)
      const call = fault.begin(application)
      t.is(call !== undefined, isThrottled)
      call?.end()
      await clock.advance(200)
      application.closed = true
      endProcess()
    }
  }
})

test('a single command does not hide the pause of an application that stays open', async (t) => {
  const { clock, fault } = limitedFault()
  const application = newApplication()
  fault.begin(application)?.end()
  fault.excludeProcess(0)
  await clock.advance(150)
  t.is(fault.begin(application), undefined)
})
