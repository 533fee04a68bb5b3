import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withJoinedTimes } from '../../src/hsmlab/program/split-times.ts'
import { handleOf } from '../../src/hsmlab/replay/key-handle.ts'
import { momentText } from '../../src/hsmlab/replay/moment-text.ts'
import { typedPoint } from '../../src/hsmlab/replay/place.ts'

test('--at accepts a time, a number of records, or a number of records of one HSM', (t) => {
  t.like(typedPoint('yesterday'), E.right({ _tag: 'time' }))
  t.like(typedPoint('12:30'), E.right({ _tag: 'time' }))
  t.deepEqual(typedPoint('120'), E.right({ _tag: 'position', log: 'controller', length: 120 }))
  t.deepEqual(typedPoint('controller:7'), E.right({ _tag: 'position', log: 'controller', length: 7 }))
  t.deepEqual(typedPoint('hsm-aaaaaaaaaaa:7'), E.right({ _tag: 'position', log: 'hsm-aaaaaaaaaaa', length: 7 }))
  for (const text of ['', 'soon', '-1', 'hsm-aaaaaaaaaaa:', 'hsm-a:1', '2026-13-01', '1.5']) {
    t.true(E.isLeft(typedPoint(text)), text)
  }
})

test('a key is identified by its reference or by its decimal handle from audit logs', (t) => {
  t.is<unknown, unknown>(handleOf('0x0000000000140001'), 0x140001)
  t.is<unknown, unknown>(handleOf('1310721'), 0x140001)
  for (const text of ['', '0', 'x', '0x', '-1', '0xffffffffffffffff']) t.is(handleOf(text), undefined, text)
})

test('every form of position and reference is a point', (t) => {
  for (const log of ['hsm-aaaaaaaaaaa', 'hsm-aaaaaaaaaaa-changes', 'cloudtrail', 'kms', 'key-uses', 'key-uses-2'])
    t.deepEqual(typedPoint(`${log}/7`), E.right({ _tag: 'reference', log, index: 7 }))
  for (const log of ['cloudtrail-events', 'kms', 'key-uses', 'key-uses-2'])
    t.deepEqual(typedPoint(`${log}:7`), E.right({ _tag: 'position', log, length: 7 }))
})

test('a moment is in the future only if it is ahead of the simulated clock', (t) => {
  const atMicros = (Date.now() + 7_200_000) * 1000
  t.regex(momentText({ atMicros }), /is 2 hours in the future/)
  t.notRegex(momentText({ atMicros, aheadMicros: 8e9 }), /future/)
})

test('a date and a time that were pasted without quotes are one value', (t) => {
  const joined = (line: string) => withJoinedTimes(line.split(' ')).join('|')
  t.is(
    joined('events --since 2027-01-04 05:09:05 UTC+1 --to 2027-01-04 06:00'),
    'events|--since|2027-01-04 05:09:05 UTC+1|--to|2027-01-04 06:00',
  )
  for (const line of [
    'replay --diff 2027-01-04 05:09',
    'run -- date --at 2027-01-04 05:09',
    'audit key --to 2027-01-04 k',
  ])
    t.is(joined(line), line.replaceAll(' ', '|'))
})
