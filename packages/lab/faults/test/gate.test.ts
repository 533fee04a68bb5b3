import test from 'ava'
import { gate } from '../src/gate.ts'

test('a held task does not run if an earlier one cancels it while the gate opens', (t) => {
  const paused = gate()
  const results: string[] = []
  paused.set(true)
  paused.hold(() => cancel())
  const cancel = paused.hold(() => results.push('cancelled'))
  paused.hold(() => results.push('kept'))
  paused.set(false)
  t.deepEqual(results, ['kept'])
})
