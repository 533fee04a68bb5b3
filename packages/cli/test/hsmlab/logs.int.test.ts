import { appendFileSync, mkdirSync, renameSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { pinoLogger } from '@hsmlab/adapter-node'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { hsmlab } from '../support/run-hsmlab.ts'

const line = (second: number, message: string, fields: object = {}): string =>
  `${JSON.stringify({ level: 'info', time: `2026-01-31T12:00:0${second}.000Z`, ...fields, message })}\n`

test('logs prints the newest lines of all logs in chronological order, without a running instance', async (t) => {
  const data = temporaryFolder(t)
  t.regex((await hsmlab(data, 'logs')).errors, /There are no logs in \S+\. Start hsmlab with: hsmlab up --data \S+\n/)
  mkdirSync(join(data, 'log'))
  writeFileSync(
    join(data, 'hsmlab.log'),
    line(1, 'old') + line(2, 'first') + line(5, 'last', { hsmId: 'a b\u001b[2J' }),
  )
  writeFileSync(
    join(data, 'log/controller.log'),
    `${line(3, 'second', { service: 'controller' })}Error: out of memory\n`,
  )
  t.is(
    (await hsmlab(data, 'logs --lines 4')).output,
    `2026-01-31T12:00:02.000Z info  first
2026-01-31T12:00:03.000Z info  controller: second
Error: out of memory
2026-01-31T12:00:05.000Z info  last  hsmId="a b\\u001b[2J"
`,
  )
  t.is((await hsmlab(data, 'logs --lines 1 --json')).output, line(5, 'last', { hsmId: 'a b\u001b[2J' }))
})

test('logs selects a service by either of its names, and refuses one without a log', async (t) => {
  const data = temporaryFolder(t)
  writeFileSync(join(data, 'hsmlab.log'), line(1, 'operator'))
  t.like(await hsmlab(data, 'logs audit-sink'), { code: 1, output: '' })
  mkdirSync(join(data, 'log'))
  for (const name of ['audit-sink', 'hsm-node-us-east-1a']) writeFileSync(join(data, `log/${name}.log`), line(2, name))
  for (const [typed, name] of Object.entries({
    'audit-sink': 'audit-sink',
    audit: 'audit-sink',
    'us-east-1a': 'hsm-node-us-east-1a',
  }))
    t.is((await hsmlab(data, `logs ${typed} --json`)).output, line(2, name))
  t.is((await hsmlab(data, 'logs operator --json')).output, line(1, 'operator'))
  t.regex((await hsmlab(data, 'logs moon')).errors, /Choose one of: operator, audit-sink, hsm-node-us-east-1a\./)
})

test('logs --follow continues when a log is truncated, replaced or created', async (t) => {
  const data = temporaryFolder(t)
  const log = join(data, 'hsmlab.log')
  writeFileSync(log, line(1, 'before'))
  /** Changes to the logs. Each change is applied after the previous line was printed. */
  const steps: ReadonlyArray<readonly [seen: string, act: () => void]> = [
    ['before', () => appendFileSync(log, line(2, 'appended'))],
    ['appended', () => truncateSync(log)],
    ['appended', () => appendFileSync(log, line(3, 'new'))],
    [
      'new',
      () => {
        renameSync(log, `${log}.1`)
        writeFileSync(log, line(4, 'rotated'))
      },
    ],
    [
      'rotated',
      () => {
        mkdirSync(join(data, 'log'))
        writeFileSync(join(data, 'log/audit-sink.log'), line(5, 'begun'))
      },
    ],
  ]
  const left = [...steps]
  let stop = (): void => undefined
  const { code, output } = await hsmlab(data, 'logs --follow', {
    onStopSignal: (run) => (stop = run),
    onOutput: (text) => {
      while (left[0] !== undefined && text.includes(left[0][0])) left.shift()?.[1]()
      if (text.includes('begun')) stop()
    },
  })
  t.is(code, 0)
  t.deepEqual(
    output.split('\n').map((text) => text.split(' ').at(-1)),
    ['before', 'appended', 'new', 'rotated', 'begun', ''],
  )
})

test('hsmlab creates a new log file after the old file is rotated', async (t) => {
  const log = join(temporaryFolder(t), 'hsmlab.log')
  const logger = pinoLogger({ level: 'info', destination: log })
  logger.log('info', 'first')
  renameSync(log, `${log}.1`)
  const data = join(log, '..')
  const isBegun = async (): Promise<boolean> => {
    logger.log('info', 'again')
    return (await hsmlab(data, 'logs')).code === 0
  }
  while (!(await isBegun())) await new Promise(setImmediate)
  t.regex((await hsmlab(data, 'logs')).output, /again\n$/)
})
