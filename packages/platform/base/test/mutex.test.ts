import test from 'ava'
import { mutex } from '../src/mutex.ts'

test('work waits for earlier work, even if that fails', async (t) => {
  const inTurn = mutex()
  const steps: string[] = []
  const first = inTurn(async () => {
    await new Promise((resolve) => void setImmediate(resolve))
    steps.push('first')
    throw new Error('failed')
  })
  const second = inTurn(async () => steps.push('second'))
  await t.throwsAsync(first, { message: 'failed' })
  await second
  t.deepEqual(steps, ['first', 'second'])
})
