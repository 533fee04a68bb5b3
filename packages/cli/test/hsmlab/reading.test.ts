import { PassThrough } from 'node:stream'
import test from 'ava'
import { whileReading } from '../../src/hsmlab/audit/reading.ts'

const shownFor = async (seconds: number, recordsPerSecond: number, isTTY = false) => {
  const errors = Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY })
  let second = 0
  await whileReading(
    errors,
    (progress) => {
      for (; second < seconds; second++) progress('kms', second * recordsPerSecond, seconds * recordsPerSecond)
      return Promise.resolve()
    },
    () => second * 1000,
  )
  return String(errors.read() ?? '')
}

test('a long read prints its progress after two seconds, and then every ten', async (t) => {
  t.is(await shownFor(20, 10_000), 'Reading kms: 10 %\nReading kms: 60 %\n')
})

test('a quick read, and a slow read of a short log, print nothing', async (t) => {
  t.deepEqual([await shownFor(2, 10_000), await shownFor(20, 10), await shownFor(1, 10, true)], ['', '', ''])
})

test('a terminal shows the progress after one second', async (t) => {
  t.regex(await shownFor(20, 10, true), /Reading kms: 5 %/)
})
