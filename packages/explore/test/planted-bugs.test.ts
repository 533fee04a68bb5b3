import { createHash } from 'node:crypto'
import test from 'ava'
import {
  firstStart,
  rotation,
  ROTATION_BUGS,
  START_BUGS,
  suite,
  SUITE_BUGS,
  worker,
  WORKER_BUGS,
} from './model-clients.ts'
import { exploreModel } from './model-lab.ts'
import { job, JOB_BUGS, server, SERVER_BUGS, type Style } from './model-programs.ts'

/** Draws a style from a seed. */
const styleOf = (seed: string, variant = 0): Style => {
  const [a = 0, b = 0, c = 0, d = 0] = createHash('sha256').update(seed).digest()
  return {
    attempts: 4 + (a % 3),
    backoff: 20 + b,
    timeout: 500 + 10 * c,
    hasLog: d % 2 === 0,
    keyFirst: d % 4 < 2,
    variant,
  }
}

const plant = <Bug extends string>(
  what: string,
  bugs: Readonly<Record<Bug, readonly [number, string]>>,
  program: (style: Style, bug?: Bug) => Parameters<typeof exploreModel>[0],
  skip: ReadonlyArray<string> = [],
) => {
  for (const bug of Object.keys(bugs) as Bug[]) {
    const [rank, id] = bugs[bug]
    test(`the worst finding of a ${what} that ${bug} has rank ${rank}`, async (t) => {
      for (const seed of [1, 2]) {
        const { verdict, findings } = await exploreModel(program(styleOf(`${bug} ${seed}`), bug), {
          selection: { only: [], skip: [...skip, 'pair'] },
        })
        t.is(verdict, 'failed')
        t.like(findings[0], { rank, repeats: true })
        t.is(findings[0]?.id.slice(0, id.length), id)
      }
    })
  }
  test(`a correct ${what} has no finding in any style, also under pairs of faults`, async (t) => {
    for (const seed of [1, 2, 3, 4]) {
      const report = await exploreModel(program(styleOf(`${what} ${seed}`, seed % 3)), {
        selection: { only: [], skip },
      })
      t.deepEqual(
        report.findings.map(({ sentence }) => sentence),
        [],
      )
      t.like(report, { verdict: 'passed', notTried: 0, warnings: [] })
    }
  })
}

// The job is not meant to run twice at once.
plant('job', JOB_BUGS, job, ['race'])
plant('server', SERVER_BUGS, server)
plant('first start', START_BUGS, firstStart)
plant('rotation', ROTATION_BUGS, rotation)
plant('worker', WORKER_BUGS, worker)
plant('suite', SUITE_BUGS, suite)
const WITHOUT_NAMES = Object.entries(SUITE_BUGS).map(([bug, [rank, id]]) => [bug, [rank, id.replace(/@.*/, '')]])
plant('suite without names', Object.fromEntries(WITHOUT_NAMES) as typeof SUITE_BUGS, (style, bug) =>
  suite(style, bug, false),
)

const STYLE = { ...styleOf('plain'), hasLog: false }
const only = (...names: string[]) => ({ selection: { only: names, skip: [] } })

test('a timeout of 60 s gives one warning and no finding, and is waited for only once', async (t) => {
  const report = await exploreModel(job({ ...STYLE, timeout: 60_000 }), only('stall'))
  t.like(report, { verdict: 'passed', findings: [] })
  t.regex(
    report.warnings.join(),
    /^The program waits 6[01] s before it gives up on [^,]*, because each would take as long\.$/,
  )
  t.true(report.virtualMillis < 70_000)
})

test('a program that retries with backoff until a persistent fault ends has no finding', async (t) => {
  t.like(await exploreModel(job({ ...STYLE, attempts: Infinity }), only('persistent')), { verdict: 'passed' })
})

test('a failed check after a clean failure is a finding only if it passed on the starting state', async (t) => {
  const withCheck = (local: string | undefined) => {
    const file = { content: local }
    const { objects, command } = job(STYLE)
    const overwrite: typeof command = async (world) => {
      file.content = undefined
      await command?.(world)
      file.content = 'result'
    }
    return exploreModel({ objects, command: overwrite, check: () => file.content !== undefined }, only('persistent'))
  }
  t.like((await withCheck('earlier result')).findings[0], { rank: 1, prefix: 'check-fails/after-failure', cure: '' })
  t.like(await withCheck(undefined), { verdict: 'passed' })
})

test('the advice for a swallowed error is not to retry', async (t) => {
  const { findings } = await exploreModel(job(STYLE, 'ignores a failed upload'), only('persistent'))
  t.regex(findings[0]?.sentence ?? '', /the program exits 0, but record is not replaced/)
  t.regex(findings[0]?.cure ?? '', /^The program reports success/)
})

test('a search that ends before its first round is inconclusive, and a later end passes', async (t) => {
  let left = 2
  t.like(await exploreModel(job(STYLE), { hasTime: () => (left -= 1) >= 0 }), { verdict: 'inconclusive' })
  const report = await exploreModel(worker(STYLE), { hasTime: (isFirstRound) => isFirstRound })
  t.is(report.verdict, 'passed')
  t.true(report.notTried > 0)
})

test('an accepted finding and a finding below the failing rank do not fail the search', async (t) => {
  const bugged = job(STYLE, 'repeats CreateKey without a lookup')
  const verdictOf = async (options: object) =>
    (await exploreModel(bugged, { ...only('lost-answer'), ...options })).verdict
  const accepting = (pattern: string) => ({ acceptances: [{ line: 1, pattern, reason: '' }] })
  const options = [{ failOn: 4 }, { failOn: 3 }, accepting('leaves-more/kms-key'), accepting('leaves-more/s3-*')]
  t.deepEqual(await Promise.all(options.map(verdictOf)), ['failed', 'passed', 'passed', 'failed'])
})

test('a name that depends on the time is not reported as missing', async (t) => {
  let runs = 0
  const { objects, command } = job(STYLE)
  const stamped: typeof command = async (world) => {
    // The name changes after the three clean runs.
    const name = (runs += 1) <= 3 ? 'backup-11:59' : 'backup-12:00'
    await command?.(world)
    world.objects.set(name, 'copy')
  }
  t.like(await exploreModel({ objects, command: stamped }, only('error')), { verdict: 'passed' })
})

test('a test that fails under a persistent fault is listed, and a test that needs another makes the search inconclusive', async (t) => {
  const report = await exploreModel(suite(STYLE), only('persistent'))
  t.like(report, { verdict: 'passed', findings: [] })
  t.deepEqual(report.allowedFailures.map(({ test: name = '' }) => name).sort(), ['keeps its key', 'rotates', 'saves'])
  const { command } = suite(STYLE)
  const dependent: typeof command = async (world) => (world.selectedTest === 'rotates' ? 'exit 1' : command?.(world))
  t.like(await exploreModel({ objects: {}, command: dependent }, only('error')), {
    verdict: 'inconclusive',
    testsLeftOut: ['rotates'],
  })
})

/** Writes objects, and ignores the failures of those in `optional`. */
const writer = (names: ReadonlyArray<string>, optional: ReadonlyArray<string>): Parameters<typeof exploreModel>[0] => ({
  objects: {},
  command: async ({ call, objects }) => {
    for (const name of names) {
      const written = call('s3:PutObject', () => objects.set(name, 'x'))
      await (optional.includes(name) ? written.catch(() => undefined) : written)
    }
  },
})

test('an accepted id hides no other finding, and a prefix lists what it hides', async (t) => {
  const names = ['daily stats #1*', 'wrapped-key']
  const accepting = async (optional: ReadonlyArray<string>, pattern: string) =>
    exploreModel(writer(names, optional), {
      ...only('persistent', 'error'),
      failOn: 4,
      acceptances: [{ line: 1, pattern, reason: '' }],
    })
  const id = 'work-missing/s3-object/daily%20stats%20#1%2A'
  t.like(await accepting(names.slice(0, 1), id), { verdict: 'passed', warnings: [] })
  t.like(await accepting(names, id), { verdict: 'failed', findings: [{ id: 'work-missing/s3-object/wrapped-key' }] })
  const { verdict, warnings } = await accepting(names, 'work-missing/s3-object')
  t.is(verdict, 'passed')
  t.regex(
    warnings.join(),
    /hides 2 findings.*\n {2}work-missing\/s3-object\/daily\S+ # When.*\n {2}work-missing\/s3-object\/wrapped-key # /,
  )
})

test('numbered objects that one bug loses are one finding', async (t) => {
  const names = Array.from({ length: 12 }, (_, index) => `part-${index}`)
  const { findings } = await exploreModel(writer(names, names), only('error'))
  t.deepEqual(
    findings.map(({ id }) => id),
    ['work-missing/s3-object/part-N'],
  )
})

test('a lock that stays after a lost response is worse than a clean failure', async (t) => {
  const command: Parameters<typeof exploreModel>[0]['command'] = async ({ call, objects }) => {
    if (objects.has('lock')) return 'exit 1'
    await call('s3:PutObject', () => objects.set('lock', 'held'))
    return void (await call('s3:DeleteObject', () => objects.delete('lock')))
  }
  const { findings } = await exploreModel({ objects: {}, command }, only('s3:PutObject', 'lost-answer'))
  t.like(findings, [{ rank: 3, id: 'no-recovery/second-run/s3:PutObject' }])
})

test('the search waits for a lease that never expires only once for each symptom', async (t) => {
  const { findings, virtualMillis } = await exploreModel(firstStart(STYLE, 'never lets its lock expire'), only('crash'))
  t.regex(findings[0]?.cure ?? '', /raise --lease/)
  t.true(virtualMillis > 35_000 && virtualMillis < 45_000, `${virtualMillis}`)
})
