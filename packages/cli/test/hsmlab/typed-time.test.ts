import test from 'ava'
import { typedTime } from '../../src/hsmlab/typed-time.ts'

/** A Thursday. */
const NOW = Date.parse('2026-05-21T10:30:00Z') * 1000

const read = (text: string, isEnd = false): string | undefined => {
  const when = typedTime(text, isEnd)
  const micros = typeof when === 'function' ? when(NOW) : when
  return micros === undefined ? undefined : new Date(micros / 1000).toISOString().replace(/(:00)?\.000Z$/, '')
}

test('a time can be a date with a time, a time of day, or a relative time', (t) => {
  for (const [text, meant] of Object.entries({
    now: '2026-05-21T10:30',
    '2h': '2026-05-21T08:30',
    '-2h': '2026-05-21T08:30',
    '1h30m': '2026-05-21T09:00',
    ' 1.5 Days  ago': '2026-05-19T22:30',
    '2 weeks ago': '2026-05-07T10:30',
    '9:05': '2026-05-21T09:05',
    'yesterday 14:00': '2026-05-20T14:00',
    'last Tuesday 14:00 UTC': '2026-05-19T14:00',
    '2026-05-17 09:00': '2026-05-17T09:00',
    '2026-05-17T09:00:01.250Z': '2026-05-17T09:00:01.250Z',
    '2026-05-17T09:00:01.250': '2026-05-17T09:00:01.250Z',
    '2026-05-17T11:00:00+02:00': '2026-05-17T09:00',
    '2026-05-17T03:30-0530': '2026-05-17T09:00',
  })) {
    t.deepEqual([read(text), read(text, true)], [meant, meant], text)
  }
})

test('a date means the start of the day when it begins a period, and the end of the day when it ends a period', (t) => {
  for (const [text, day, next] of [
    ['today', '05-21', '05-22'],
    ['yesterday', '05-20', '05-21'],
    ['tuesday', '05-19', '05-20'],
    ['last tue', '05-19', '05-20'],
    ['thursday', '05-14', '05-15'],
    ['friday', '05-15', '05-16'],
    ['2026-02-28', '02-28', '03-01'],
  ] as const) {
    t.deepEqual([read(text), read(text, true)], [`2026-${day}T00:00`, `2026-${next}T00:00`], text)
  }
})

test('invalid times are refused, including dates that do not exist', (t) => {
  for (const text of ['', ' ', '5', '2x', 'soon', '2 months ago', '2026-02-30', '2026-13-01', '25:00', '17.5.2026']) {
    t.is(read(text), undefined, text)
  }
})
