import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { turnWhenStuck } from '../src/index.ts'

/** Whether the event loop turned before `turn` called back. */
const hasTurned = (turn: (run: () => void) => void): Promise<boolean> =>
  new Promise((resolve) => {
    let turned = false
    setImmediate(() => (turned = true))
    turn(() => resolve(turned))
  })

test('a caller yields to the event loop only if it has been blocking the loop', async (t) => {
  const turn = turnWhenStuck()
  await after(5)
  await after(5)
  t.deepEqual([await hasTurned(turn), await hasTurned(turn), await hasTurned(turn)], [false, true, true])
})
