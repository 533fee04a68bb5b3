import { mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { appendLogLine } from '../../src/local/log-file.ts'

const HOUR_SECONDS = 3600

test('a log file is rotated to a timestamped name only if it is from an earlier day or hour', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-log-'))
  t.teardown(() => rmSync(folder, { recursive: true }))
  const now = Date.now() / 1000
  for (const [interval, age, ending] of [
    ['never', 48, undefined],
    ['daily', 48, /^daily\.log\.\d{4}-\d\d-\d\d$/],
    ['hourly', 2, /^hourly\.log\.\d{4}-\d\d-\d\d-\d\d$/],
  ] as const) {
    const path = join(folder, `${interval}.log`)
    t.is(appendLogLine(path, interval, 'ERROR first\nline'), undefined)
    utimesSync(path, now - age * HOUR_SECONDS, now - age * HOUR_SECONDS)
    t.is(appendLogLine(path, interval, 'ERROR second'), undefined)
    const text = readFileSync(path, 'utf8')
    t.is(text.split('\n').length - 1, ending === undefined ? 2 : 1, interval)
    const old = readdirSync(folder).filter((name) => name.startsWith(`${interval}.log.`))
    t.is(old.length, ending === undefined ? 0 : 1)
    if (ending !== undefined) t.regex(old[0] ?? '', ending)
  }
})
