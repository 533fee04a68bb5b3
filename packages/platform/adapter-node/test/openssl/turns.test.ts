import test from 'ava'
import { turns } from '../../src/openssl/turns.ts'

test('tasks start in order and respect the concurrency limit', async (t) => {
  const begun: number[] = []
  const ends: Array<() => void> = []
  const inTurn = turns(2)
  const tasks = [0, 1, 2, 3].map((i) =>
    inTurn(
      () =>
        new Promise<number>((resolve) => {
          begun.push(i)
          ends.push(() => resolve(i))
        }),
    ),
  )
  t.deepEqual(begun, [0, 1])
  ends[1]?.()
  t.is(await tasks[1], 1)
  t.deepEqual(begun, [0, 1, 2])
  ends[0]?.()
  ends[2]?.()
  await Promise.all([tasks[0], tasks[2]])
  ends[3]?.()
  t.is(await tasks[3], 3)
})

test('a failed task lets the next one start', async (t) => {
  const inTurn = turns(1)
  const failed = inTurn(() => Promise.reject(new Error('no')))
  const next = inTurn(() => Promise.resolve('yes'))
  await t.throwsAsync(failed, { message: 'no' })
  t.is(await next, 'yes')
  t.is(await inTurn(() => Promise.resolve('again')), 'again')
})
