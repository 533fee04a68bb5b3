import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fc, testProp } from '@fast-check/ava'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, readHostLosses } from '@hsmlab/adapter-node/local'
import { memoryLogger } from '@hsmlab/ports/memory'
import { auditSink } from '../src/services/audit-sink.ts'
import { controller } from '../src/services/controller.ts'
import { findGap, RUNS_MAX } from '../src/watermarks/find-gap.ts'
import { beginRun, readFolderReport } from '../src/watermarks/folder-watermarks.ts'
import { type Ledger, openLedger } from '../src/watermarks/ledger.ts'
import { watchHeads } from '../src/watermarks/log-heads.ts'
import { append } from './support/append.ts'

const SERVICE = { title: 'controller', address: '192.0.2.2' }

const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

const setUp = (t: ExecutionContext) => {
  const top = mkdtempSync(join(tmpdir(), 'hsmlab-watermarks-'))
  t.teardown(() => rmSync(top, { recursive: true, force: true }))
  const at = (...names: string[]): string => join(top, ...names)
  const copy = (from: string, to: string): void => {
    rmSync(at(to), { recursive: true, force: true })
    cpSync(at(from), at(to), { recursive: true })
  }
  /** Each call is a new start of the operator. */
  const operator = async (): Promise<Ledger> =>
    right(await openLedger({ paths: instancePaths(at('operator')), services: [auditSink] }, memoryLogger()))
  /** Simulates one run of the service. `killed`: it exits before it reports its changes. */
  const run = async (name: string, records: number, end: 'stopped' | 'killed', ledger?: Ledger): Promise<void> => {
    const own = await beginRun(at(name), [controller])
    if (ledger !== undefined) right(await ledger.admit(SERVICE, own.report(), 'run'))
    await append(at(name, 'controller'), records)
    if (end === 'killed') return
    await own.watermark(await ledger?.copies())
    await ledger?.admit(SERVICE, { ...own.report(), isStopped: true }, 'run')
  }
  /** Starts a new operator, and returns its reason for refusing the folder, if any. */
  const verdict = async (name: string, use: 'check' | 'restore' = 'check'): Promise<string | undefined> => {
    const admitted = await (await operator()).admit(SERVICE, await readFolderReport(at(name), [controller]), use)
    return E.isLeft(admitted) ? admitted.left.message : undefined
  }
  const losses = async () => right(await readHostLosses(at('operator')))
  return { at, copy, operator, run, verdict, losses }
}

const Step = fc.record({
  folder: fc.constantFrom('a', 'b'),
  copyFirst: fc.boolean(),
  records: fc.integer({ min: 0, max: 2 }),
  hasOperator: fc.boolean(),
})

testProp(
  'a folder is refused exactly when it lacks a record that the operator has seen, and the refusal counts them',
  [fc.array(Step, { minLength: 4, maxLength: 8 })],
  async (t, steps) => {
    const { at, copy, operator, run, verdict } = setUp(t)
    // The oracle: the records of each folder, and those of the last run that the operator has seen.
    const has: Record<string, ReadonlyArray<string>> = { a: ['first'], b: ['first'] }
    let seen: ReadonlyArray<string> = ['first']
    const lacks = (name: string): number => seen.filter((record) => has[name]?.includes(record) !== true).length
    await append(at('a', 'controller'), 1)
    await run('a', 0, 'stopped', await operator())
    copy('a', 'b')
    for (const [index, { folder, copyFirst, records, hasOperator }] of steps.entries()) {
      const other = folder === 'a' ? 'b' : 'a'
      if (copyFirst) {
        copy(folder, other)
        has[other] = has[folder] ?? []
      }
      const isSeen = hasOperator && lacks(folder) === 0
      await run(folder, records, 'stopped', isSeen ? await operator() : undefined)
      has[folder] = [...(has[folder] ?? []), ...Array.from({ length: records }, (_, count) => `${index}/${count}`)]
      if (isSeen) seen = has[folder]
      for (const name of ['a', 'b']) {
        const refusal = await verdict(name)
        t.is(refusal !== undefined, lacks(name) > 0, refusal)
        t.true(Number(/at least (\d+)/.exec(refusal ?? '')?.[1] ?? 0) <= lacks(name))
      }
    }
  },
  { numRuns: 8 },
)

test('after kill -9 the folder is accepted, and an earlier copy is refused although no change was reported', async (t) => {
  const { copy, operator, run, verdict } = setUp(t)
  await run('current', 2, 'stopped', await operator())
  copy('current', 'backup')
  await run('current', 1, 'killed', await operator())
  t.is(await verdict('current'), undefined)
  t.regex((await verdict('backup')) ?? '', /may lack changes: controller has run without this copy on 192\.0\.2\.2/)
})

test('a restore records its loss once, and then the replaced folder is refused', async (t) => {
  const { copy, operator, run, verdict, losses } = setUp(t)
  await run('current', 2, 'stopped', await operator())
  copy('current', 'backup')
  await run('current', 3, 'stopped', await operator())
  t.is(await verdict('current', 'restore'), undefined)
  t.regex((await verdict('backup')) ?? '', /lacks at least 3 records of controller/)
  t.deepEqual(await losses(), [])
  for (const _ of [1, 2]) t.is(await verdict('backup', 'restore'), undefined)
  t.like(await losses(), [{ service: 'controller', kind: 'restored', missing: [{ log: 'controller', records: 3 }] }])
  t.is((await losses()).length, 1)
  await run('backup', 1, 'stopped', await operator())
  t.not(await verdict('current'), undefined)
})

test('a folder from 0.3.0 without watermarks is accepted, and its backup is refused after the next change', async (t) => {
  const { at, copy, operator, run, verdict } = setUp(t)
  await append(at('current', 'controller'), 2)
  copy('current', 'backup')
  t.is(await verdict('current'), undefined)
  await run('current', 0, 'stopped', await operator())
  t.is(await verdict('backup'), undefined)
  await run('current', 1, 'stopped', await operator())
  t.regex((await verdict('backup')) ?? '', /at least 1 record of controller/)
  t.is(await verdict('backup', 'restore'), undefined)
  await run('backup', 0, 'stopped', await operator())
})

test('a single log restored from a backup is refused, but a repaired log or a damaged head file is accepted', async (t) => {
  const { at, copy, operator, run, verdict } = setUp(t)
  await run('current', 2, 'stopped', await operator())
  copy('current', 'backup')
  await run('current', 3, 'stopped', await operator())
  const head = readFileSync(at('current/controller/head'))
  for (const slot of [0, 4096]) {
    writeFileSync(at('current/controller/head'), Buffer.from(head).fill(1, slot, slot + 8))
    t.is(await verdict('current'), undefined)
  }
  copy('backup/controller', 'current/controller')
  t.regex((await verdict('current')) ?? '', /at least 3 records of controller/)
  mkdirSync(at('current/controller/damaged-2026-01-01T00-00-00.000Z'))
  t.is(await verdict('current'), undefined)
})

test("a joined service detects that the operator was restored from a backup, and returns the operator's list of losses", async (t) => {
  const { at, copy, operator, run, verdict, losses } = setUp(t)
  await append(at('operator', 'audit'), 1)
  await run('service', 1, 'stopped', await operator())
  copy('operator', 'backup')
  await append(at('operator', 'audit'), 4)
  const ledger = await operator()
  await ledger.recordLoss({ service: 'region', kind: 'forgotten', missing: [] })
  await run('service', 1, 'stopped', ledger)
  t.is(await verdict('service'), undefined)
  t.is((await losses()).length, 1)
  copy('backup', 'operator')
  for (const _ of [1, 2]) t.is(await verdict('service'), undefined)
  t.deepEqual(
    (await losses()).map(({ service, missing }) => [service, missing]),
    [
      ['region', []],
      ['operator', [{ log: 'audit', records: 4 }]],
    ],
  )
})

test('a folder is accepted even if it has dropped the last run that the operator saw', (t) => {
  const at = (step: number) => ({ run: `${step}`, step, atMicros: step, digest: `${step}`, records: {} })
  const runs = Array.from({ length: RUNS_MAX }, (_, index) => at(10 + 2 * index))
  t.is(findGap(runs, { ...at(9), isStopped: false }), undefined)
  t.not(findGap(runs, { ...at(11), isStopped: false }), undefined)
})

test('a new record ends the wait for a change of the logs', async (t) => {
  const { at } = setUp(t)
  await append(at('a', 'controller'), 1)
  const heads = await watchHeads(at('a'), controller, 3_600_000)
  t.teardown(heads.close)
  await append(at('a', 'controller'), 1)
  await t.notThrowsAsync(heads.changed)
})
