import test from 'ava'
import type { Evidence, SeenCall } from '../../src/evaluate/evidence.ts'
import type { LoadClient } from '../../src/file/scenario.ts'
import type { Sample } from '../../src/load/samples.ts'
import { BUILT_IN_PROGRAM } from '../../src/program/program.ts'
import { makeReport } from '../../src/report/make-report.ts'
import type { Report } from '../../src/report/report.ts'
import { evidence, injected, SCENARIO } from '../support/evidence.ts'

const FACTS = { file: '', source: '', seed: 1, startedAt: '', environment: {}, isInterrupted: false }
const BACKGROUND = { name: 'background', kind: 'sign-p256' } as const
const own = (name: string): LoadClient => ({ name, kind: 'command', command: 'sign' })
const run = (client: number, at: number, code = 'CKR_OK'): Sample => ({ client, at, millis: 200, code })
const call = (at: number, program = 'sign.py'): SeenCall =>
  ({ api: 'pkcs11', name: 'C_Sign', nth: 1, atMicros: 0, at, millis: 1, program, result: 'OK' }) as const
const hit = (at: number, program?: string): SeenCall => ({ ...call(at, program), result: 'CKR_DEVICE_ERROR' })

/** Each client also has a successful run before and after the fault. */
const reported = (load: ReadonlyArray<LoadClient>, { samples = [], ...change }: Partial<Evidence>): Report =>
  makeReport(
    evidence({
      scenario: {
        ...SCENARIO,
        load,
        timeline: [{ _tag: 'fault', at: 1000, fault: { fault: 'kill-az' } }],
        assertions: [{ _tag: 'recovers', params: { within: 1000 } }],
      },
      recovery: { millis: 1, clients: [], causes: [] },
      spans: [injected({ fault: 'kill-az', zone: 'us-east-1a' as never }, ['us-east-1a'], 1000, 3000)],
      samples: [...load.map((_, i) => run(i, i * 300)), ...samples, ...load.map((_, i) => run(i, 9000))],
      ...change,
    }),
    FACTS,
  )

test("a hit of a built-in client does not count for the user's program", (t) => {
  const [load, samples] = [[own('app'), BACKGROUND], [run(0, 1000)]]
  for (const program of [BUILT_IN_PROGRAM, 'hsmlab']) {
    const report = reported(load, { samples, calls: [call(100), hit(1100, program)] })
    t.deepEqual(report.unchecked, ['no fault hit a call of the program'])
    t.regex(report.hits?.text ?? '', /only built-in clients/)
  }
  t.is(reported(load, { samples, calls: [hit(1100)] }).verdict, 'passed')
})

test("each of the user's clients needs a hit of its own", (t) => {
  const [load, samples] = [
    [own('a'), own('b')],
    [run(0, 1000), run(1, 2000)],
  ]
  const { unchecked } = reported(load, { samples, calls: [hit(1100)] })
  t.regex(unchecked?.join('\n') ?? '', /^no fault was seen to hit a call of client b\. .*--scenario FILE$/)
  t.is(reported(load, { samples, calls: [hit(1100), hit(2100)] }).verdict, 'passed')
})

test('a hit during the runs of two clients counts only if a program name or a failure identifies its client', (t) => {
  const uncheckedOf = (code: string, ...calls: ReadonlyArray<SeenCall>): string | undefined =>
    reported([own('a'), own('b')], {
      samples: [run(0, 1000), run(0, 2000), run(1, 2000, code)],
      calls: [hit(1100), ...calls],
    }).unchecked?.join()
  t.regex(uncheckedOf('CKR_OK', hit(2100)) ?? '', /^it is unknown whether a fault hit client b, because client a ran/)
  t.is(uncheckedOf('CKR_OK', hit(2100, 'other.py')), undefined)
  t.is(uncheckedOf('exit 1', hit(2100)), undefined)
})

test('a hit of a run step does not count for the only client', (t) => {
  const step = { from: 1000, isCommand: true, action: 'run' } as const
  const events = [{ at: 1500, kind: 'action', text: 'run', step }] as const
  t.regex(
    reported([own('app')], { events, calls: [hit(1100)] }).unchecked?.join() ?? '',
    /client app\. Move the run step/,
  )
  t.is(reported([own('app')], { events, calls: [hit(1100), hit(2100)] }).verdict, 'passed')
})

test('the assertion recovers names the clients that it has not tried', (t) => {
  const textOf = (...load: ReadonlyArray<LoadClient>): string => reported(load, {}).assertions[0]?.text ?? ''
  const stopped = { ...own('web'), stop: 2000 }
  t.regex(textOf(stopped), /^every service works .*not tried.*client web/)
  t.regex(textOf(stopped, BACKGROUND), /^every service and running client works .*not tried.*client web/)
})
