import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import test from 'ava'
import type { LogFields, LogLevel } from '@hsmlab/ports'
import { loggerContract } from '@hsmlab/ports/contract'
import { pinoLogger } from '../src/index.ts'
import { limitedFile } from '../src/limited-file.ts'

type Line = LogFields & Readonly<{ level: LogLevel; message: string; time: string }>

const collecting = (level: LogLevel) => {
  const written: Array<string> = []
  const logger = pinoLogger({ level, destination: { write: (line) => void written.push(line) } })
  return { logger, written, parsed: () => written.map((line) => JSON.parse(line) as Line) }
}

loggerContract(test, () => {
  const { logger, parsed } = collecting('debug')
  const lineOf = ({ level, message, ...rest }: Line) => {
    const fields = Object.fromEntries(Object.entries(rest).filter(([name]) => name !== 'time'))
    return { level, message, fields }
  }
  return { logger, lines: () => parsed().map(lineOf) }
})

test('lines below the level are not written', (t) => {
  const { logger, parsed } = collecting('warn')
  for (const level of ['debug', 'info', 'warn', 'error'] as const) logger.log(level, 'x')
  t.deepEqual(
    parsed().map(({ level }) => level),
    ['warn', 'error'],
  )
})

test('a line has a timestamp, no machine details, and a trailing line break', (t) => {
  const { logger, written, parsed } = collecting('info')
  logger.log('info', 'x')
  t.deepEqual(Object.keys(parsed()[0]!), ['level', 'time', 'message'])
  t.regex(parsed()[0]!.time, /^\d{4}-\d\d-\d\dT[\d:.]+Z$/)
  t.true(written[0]!.endsWith('}\n'))
})

test('the logger creates the log folder and appends to the file', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-log-'))
  t.teardown(() => rmSync(folder, { recursive: true }))
  const destination = join(folder, 'deeper', 'hsmlab.log')
  pinoLogger({ level: 'info', destination }).log('info', 'first')
  pinoLogger({ level: 'info', destination }).log('info', 'second')
  await nextTurn()
  t.deepEqual(
    readFileSync(destination, 'utf8')
      .trim()
      .split('\n')
      .map((line) => (JSON.parse(line) as Line).message),
    ['first', 'second'],
  )
})

test('a full disk does not crash the logging process', (t) => {
  const logger = pinoLogger({ level: 'info', destination: '/dev/full' })
  for (let line = 0; line < 3; line += 1) t.notThrows(() => logger.log('info', 'x'))
})

test('a full log file is rotated, and three files are kept', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-log-'))
  t.teardown(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'hsmlab.log')
  const file = limitedFile(path, 10)
  for (let line = 0; line < 9; line += 1) file.write(`line ${line}\n`)
  await nextTurn()
  const read = (name: string) => readFileSync(join(folder, name), 'utf8')
  t.deepEqual(readdirSync(folder).sort(), ['hsmlab.log', 'hsmlab.log.1', 'hsmlab.log.2', 'hsmlab.log.3'])
  t.is(read('hsmlab.log'), 'line 8\n')
  t.is(read('hsmlab.log.1'), 'line 6\nline 7\n')
  t.is(read('hsmlab.log.3'), 'line 2\nline 3\n')
})

test('closing a log file flushes all lines, and a later line does not recreate its folder', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-log-'))
  const file = limitedFile(join(folder, 'hsmlab.log'), 10)
  file.write('last\n')
  await Promise.all([file.close(), file.close()])
  t.is(readFileSync(join(folder, 'hsmlab.log'), 'utf8'), 'last\n')
  rmSync(folder, { recursive: true })
  for (let line = 0; line < 9; line += 1) file.write('too late\n')
  await nextTurn()
  t.false(existsSync(folder))
})

test('a device file is written to but never rotated', (t) => {
  const file = limitedFile('/dev/null', 10)
  for (let line = 0; line < 9; line += 1) t.notThrows(() => file.write('a line\n'))
  t.true(statSync('/dev/null').isCharacterDevice())
})
