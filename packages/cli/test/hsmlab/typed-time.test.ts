import test from 'ava'
import { auditText, type AuditRecord } from '@hsmlab/domain/hsm'
import { isoTimeText, type RegionClock, regionClock, secondText, spanText, timeText } from '@hsmlab/audit'
import * as consoleTime from '@hsmlab/console/time-text'
import { seededRandom } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { momentText } from '../../src/hsmlab/replay/moment-text.ts'
import { typedPoint } from '../../src/hsmlab/replay/place.ts'
import { type Edge, typedTime } from '@hsmlab/audit/typed-time'

/** A Thursday. */
const NOW = Date.parse('2026-05-21T10:30:00Z') * 1000

const microsOf = (text: string, edge: Edge, clock: RegionClock = { ...regionClock([]), nowMicros: NOW }) => {
  const when = typedTime(text, edge)
  return typeof when === 'function' ? when(clock) : when
}

const read = (text: string, edge: Edge = 'from'): string | undefined => {
  const micros = microsOf(text, edge)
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
    '2026-05-17 01:00 UTC\u22128': '2026-05-17T09:00',
    '2026-05-17 10:00 GMT+0100': '2026-05-17T09:00',
    '2026-05-17 09:00 GMT': '2026-05-17T09:00',
    '2026-05-17 (UTC)': '2026-05-17T00:00',
    '2026-05-17 (UTC) 09:00:01': '2026-05-17T09:00:01',
    '2026-05-17 UTC+2': '2026-05-16T22:00',
    '00:15 UTC+14': '2026-05-21T10:15',
  })) {
    t.is(read(text), meant, text)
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
    t.deepEqual([read(text), read(text, 'to')], [`2026-${day}T00:00`, `2026-${next}T00:00`], text)
  }
})

test('invalid times are refused, including dates that do not exist', (t) => {
  for (const text of [
    '',
    ' ',
    '5',
    '2x',
    'soon',
    '2 months ago',
    '1M',
    '1M ago',
    '13/01/26 09:00:00',
    '2026-02-30',
    '2026-13-01',
    '25:00',
    '17.5.2026',
    'UTC',
    '09:00 UTC+24',
    '09:00 UTC+5:3',
    '09:00 CET',
    '2026-05-17-05',
  ]) {
    t.is(read(text), undefined, text)
  }
})

test('--to includes exactly the minute or second that it names, and --at stops at its last moment or now', (t) => {
  t.is(read('09:00', 'to'), '2026-05-21T09:01')
  t.is(read('09:00:01', 'to'), '2026-05-21T09:00:02')
  t.is(read('09:00:01.25', 'to'), '2026-05-21T09:00:01.260Z')
  t.is(read('09:00', 'at'), '2026-05-21T09:00:59.999Z')
  t.is(read('10:30', 'at'), '2026-05-21T10:30')
  t.is(read('yesterday', 'at'), '2026-05-20T00:00')
  t.is(read('2h', 'to'), '2026-05-21T08:30')
})

const [MILLISECOND, SECOND, MINUTE, DAY] = [1e3, 1e6, 60e6, 86_400e6] as const
const iso = (micros: number): string => new Date(Math.floor(micros / 1000)).toISOString()
const compact = (text: string): string => `${text.replaceAll(/[-:]/g, '')}Z`
const RECORD = {
  opcode: 'CN_LOGIN',
  sequence: 0,
  rebootCounter: 0,
  session: 0,
  responseCode: 0,
  logType: 'MGMT_USER_DETAILS_LOG',
}
const hsmLine = (timeMicros: number): string => auditText({ ...RECORD, timeMicros } as AuditRecord).split('\n')[0] ?? ''

/** The forms that hsmlab prints, with their precision and their clock. */
const FORMS: ReadonlyArray<readonly [(micros: number) => string, number, 'region' | 'machine']> = [
  [timeText, SECOND, 'region'],
  [(micros) => timeText(micros).slice(0, 16), MINUTE, 'region'],
  [(micros) => `${timeText(micros)} (UTC)`, SECOND, 'region'],
  [consoleTime.exactly, 1, 'region'],
  [secondText, SECOND, 'region'],
  [isoTimeText, 1, 'region'],
  [iso, MILLISECOND, 'region'],
  [(micros) => `${iso(micros).slice(0, 16)}Z`, MINUTE, 'region'],
  [(micros) => `${iso(micros).slice(0, 19)}+00:00`, SECOND, 'region'],
  [(micros) => compact(iso(micros).slice(0, 16)), MINUTE, 'region'],
  [(micros) => compact(iso(micros).slice(0, 19)), SECOND, 'region'],
  [
    (micros) =>
      new Date(micros / 1000).toLocaleString('en-US', { dateStyle: 'medium', timeStyle: 'medium', timeZone: 'UTC' }),
    SECOND,
    'region',
  ],
  [String, 1, 'region'],
  [(micros) => String(Math.floor(micros / MILLISECOND)), MILLISECOND, 'region'],
  [(micros) => String(Math.floor(micros / SECOND)), SECOND, 'region'],
  [String, 1, 'machine'],
  [hsmLine, 1, 'machine'],
  [(micros) => hsmLine(micros).slice('Time: '.length, hsmLine(micros).indexOf(',')), 1, 'machine'],
  [(micros) => hsmLine(micros).slice('Time: '.length, hsmLine(micros).indexOf('.')), SECOND, 'machine'],
  [(micros) => hsmLine(micros).slice(hsmLine(micros).indexOf('usecs')), 1, 'machine'],
]

test('every printed time selects its own record and no other unit, also after the clock was moved', (t) => {
  const random = seededRandom(1)
  const below = (limit: number): number => Buffer.from(random.bytes(6)).readUIntBE(0, 6) % limit
  for (let round = 0; round < 300; round += 1) {
    const movedAt = NOW + below(2000 * DAY)
    const aheadMicros = round % 3 === 0 ? 0 : 2 * DAY + below(400 * DAY)
    const moves = aheadMicros === 0 ? [] : [{ atMicros: movedAt + aheadMicros, aheadMicros }]
    const clock = { ...regionClock(moves), nowMicros: movedAt + aheadMicros + 3 * DAY }
    const distance = MINUTE + below(DAY)
    const machine = round % 2 === 0 ? movedAt - distance : movedAt + distance
    const times = { machine, region: machine < movedAt ? machine : machine + aheadMicros }
    for (const [format, unit, which] of FORMS) {
      const text = format(times[which])
      const from = times.region - (times[which] % unit)
      const edges = (['from', 'to', 'at'] as const).map((edge) => microsOf(text, edge, clock))
      t.deepEqual(edges, [from, from + unit, from + unit - 1], `${text} in round ${round}`)
      t.like(typedPoint(text), { right: { _tag: 'time' } }, text)
    }
  }
})

const { clock: clockText, dateAndClock, knownTime, span, timeZone } = consoleTime
const browserZone = (micros: number, timeZoneName: 'shortOffset' | 'longOffset'): string =>
  new Date(micros / 1000).toLocaleTimeString('en', { timeZoneName }).replace(/.*(?=GMT)/, '')

/** The forms in local time, with their precision. */
const LOCAL_FORMS: ReadonlyArray<readonly [(micros: number) => string, number]> = [
  [(micros) => `${dateAndClock(micros)} ${timeZone(micros)}`, SECOND],
  [(micros) => `${knownTime(micros, true)} ${timeZone(micros)}`, MINUTE],
  [(micros) => `${clockText(micros)} ${timeZone(micros)}`, SECOND],
  [(micros) => `${dateAndClock(micros)} ${browserZone(micros, 'shortOffset')}`, SECOND],
  [(micros) => `${dateAndClock(micros)} ${browserZone(micros, 'longOffset')}`, SECOND],
  [(atMicros) => /local time (\S+)/.exec(momentText({ atMicros }))?.[1] ?? '', SECOND],
]

test.serial('every printed local time names its own moment, in every time zone', (t) => {
  const { TZ: before } = process.env
  t.teardown(() => (before === undefined ? delete process.env['TZ'] : (process.env['TZ'] = before)))
  const random = seededRandom(SEED)
  const offsets = new Set<string>()
  for (const zone of Intl.supportedValuesOf('timeZone')) {
    process.env['TZ'] = zone
    const nowMicros = NOW + (Buffer.from(random.bytes(6)).readUIntBE(0, 6) % (400 * DAY))
    const clock = { ...regionClock([]), nowMicros }
    offsets.add(timeZone(nowMicros))
    for (const [format, unit] of LOCAL_FORMS) {
      const [text, from] = [format(nowMicros), nowMicros - (nowMicros % unit)]
      t.deepEqual(
        [microsOf(text, 'from', clock), microsOf(text, 'to', clock)],
        [from, from + unit],
        `${text} in ${zone}`,
      )
    }
  }
  t.true(['UTC', 'UTC+5:30', 'UTC-9:30'].every((offset) => offsets.has(offset)))
})

test('every printed age is accepted', (t) => {
  for (const age of [40 * SECOND, 12 * MINUTE, 180 * MINUTE, 5 * DAY])
    for (const format of [span, spanText]) t.is(microsOf(`${format(age)} ago`, 'from'), NOW - age, format(age))
})
