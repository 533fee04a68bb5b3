import test from 'ava'
import { invariant } from '../src/index.ts'

test('an invariant that holds does not throw', (t) => {
  t.notThrows(() => invariant(true, 'never seen'))
})

test('a violated invariant throws with its reason', (t) => {
  t.throws(() => invariant(false, 'positions rise by one'), { message: 'invariant broken: positions rise by one' })
})
