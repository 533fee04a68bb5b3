import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { recordCalls } from '../../src/run/record-calls.ts'
import { scriptedControl, UNREACHABLE } from '../support/scripted-control.ts'

test('stopping a recording returns it', async (t) => {
  const stop = await recordCalls(scriptedControl([]))
  t.deepEqual(await stop(), E.right({ calls: [], dropped: 3 }))
})

for (const method of ['startRecording', 'stopRecording', 'recordedCalls']) {
  test(`a failed ${method} gives an error instead of an empty recording`, async (t) => {
    const steps: string[] = []
    const stop = await recordCalls(scriptedControl(steps, method))
    t.deepEqual(await stop(), E.left(UNREACHABLE))
    t.true(steps.includes('stopRecording'))
  })
}
