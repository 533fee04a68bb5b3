import { createHash } from 'node:crypto'
import test from 'ava'
import { reportText } from '../src/report/text.ts'
import {
  ARCHIVE_BUGS,
  archiver,
  clientOf,
  firstStart,
  retirement,
  RETIREMENT_BUGS,
  rotation,
  ROTATION_BUGS,
  sealed,
  secretStore,
  START_BUGS,
  STORE_BUGS,
  suite,
  SUITE_BUGS,
  worker,
  WORKER_BUGS,
} from './model-clients.ts'
import { exploreModel, type Model, type Speed, type World } from './model-lab.ts'
import { job, JOB_BUGS, server, SERVER_BUGS, STYLE, type Style } from './model-programs.ts'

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

/** Adds an object that the program overwrites at each start or request. A suite writes it outside its tests. */
const withStatus = ({ command, server: serve, ...model }: Model): Model => {
  const note = (world: World) =>
    clientOf(world, styleOf('status')).call('s3:CopyObject status', () =>
      world.objects.set('status', `at ${world.fresh()}`),
    )
  return {
    ...model,
    objects: { ...model.objects, ...(serve && { status: 'at 0' }) },
    ...(command && { command: (world) => note(world).then(() => command(world)) }),
    ...(serve && { server: (world) => serve(world).then((handle) => () => handle().then(() => note(world))) }),
  }
}

/** What must not change a verdict. The fourth start is the first one after the clean runs. */
const VARIATIONS: ReadonlyArray<Readonly<{ name: string; speed: Speed; vary?: typeof withStatus }>> = [
  { name: 'plain', speed: {} },
  { name: 'slow', speed: { call: 20, start: () => 1500 } },
  { name: 'slower after the clean runs', speed: { start: (number) => (number < 4 ? 0 : 2000) } },
  { name: 'with an unrelated write', speed: {}, vary: withStatus },
]

const plant = <Bug extends string>(
  what: string,
  bugs: Readonly<Record<Bug, readonly [number, string]>>,
  program: (style: Style, bug?: Bug) => Model,
  skip: ReadonlyArray<string> = [],
) => {
  for (const bug of Object.keys(bugs) as Bug[]) {
    const [rank, id] = bugs[bug]
    test(`the worst finding of a ${what} that ${bug} has rank ${rank}`, async (t) => {
      for (const { name, speed, vary = (same: Model) => same } of VARIATIONS) {
        const model = vary(program(styleOf(`${bug} ${name}`), bug))
        const { verdict, findings } = await exploreModel(model, { selection: { only: [], skip }, speed })
        t.is(verdict, 'failed', name)
        t.like(findings[0], { rank, repeats: true }, name)
        t.true(
          findings.some((each) => each.rank === rank && each.id.startsWith(id)),
          `${name}: ${findings[0]?.id}`,
        )
      }
    })
  }
  test(`a correct ${what} has no finding in any style and at any speed, also under pairs of faults`, async (t) => {
    for (const { name, speed, vary = (same: Model) => same } of VARIATIONS) {
      for (const variant of [0, 1, 2]) {
        const model = vary(program(styleOf(`${what} ${name} ${variant}`, variant)))
        const report = await exploreModel(model, { selection: { only: name === 'plain' ? ['pair'] : [], skip }, speed })
        t.deepEqual(
          report.findings.map(({ sentence }) => sentence),
          [],
          name,
        )
        t.like(report, { verdict: 'passed', notTried: 0 }, name)
        t.deepEqual([report.warnings, report.notHit], [[], []], name)
      }
    }
  })
}

// The job is not meant to run twice at once.
plant('job', JOB_BUGS, job, ['race'])
plant('server', SERVER_BUGS, server)
plant('first start', START_BUGS, firstStart)
plant('rotation', ROTATION_BUGS, rotation)
plant('retirement', RETIREMENT_BUGS, retirement, ['race'])
plant('worker', WORKER_BUGS, worker)
plant('store in an object', STORE_BUGS, secretStore('store'), ['race'])
plant('store in a file', STORE_BUGS, secretStore('/store'))
plant('nightly archiver', ARCHIVE_BUGS, archiver, ['race'])
plant('suite', SUITE_BUGS, suite)
const WITHOUT_NAMES = Object.entries(SUITE_BUGS).map(([bug, [rank, id]]) => [bug, [rank, id.replace(/@.*/, '')]])
plant('suite without names', Object.fromEntries(WITHOUT_NAMES) as typeof SUITE_BUGS, (style, bug) =>
  suite(style, bug, false),
)

const only = (...names: string[]) => ({ selection: { only: names, skip: [] } })

test('a timeout of 60 s gives one warning and no finding, and is waited for once for each service', async (t) => {
  const report = await exploreModel(job({ ...STYLE, timeout: 60_000 }), only('stall'))
  t.like(report, { verdict: 'passed', findings: [] })
  t.regex(
    report.warnings.join(),
    /^The program waits 6[01] s before it gives up on [^,]*, because each would take as long\.$/,
  )
  t.true(report.virtualMillis < 130_000)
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
  t.regex(findings[0]?.cure ?? '', /^Pass the error on/)
})

test('a search that a time limit ends anywhere before its last run is inconclusive, and says what it left out', async (t) => {
  const withTimeFor = (runs: number) =>
    exploreModel(worker(STYLE), { ...only('error'), hasTime: () => (runs -= 1) >= 0 })
  for (const runs of [0, 1, 2]) {
    const report = await withTimeFor(runs)
    t.like(report, { verdict: 'inconclusive', notTried: 3 - runs })
    t.regex(reportText(report), new RegExp(`\\(${3 - runs} error\\), because the time limit was reached`))
  }
  t.is((await withTimeFor(3)).verdict, 'passed')
})

test('a race is repeated if the second copy starts late, and is not hit if the copies never overlap', async (t) => {
  const racing = (copy: number) =>
    exploreModel(firstStart(STYLE, 'overwrites the key of another copy'), { ...only('race', 'crash'), speed: { copy } })
  t.like(await racing(8000), { verdict: 'failed', findings: [{ rank: 1 }] })
  for (const copy of [20_000, 100_000])
    t.like(await racing(copy), { verdict: 'inconclusive', notHit: [{ reason: 'the copies never overlapped' }] })
})

test('a run that hangs once before its fault leaves the search inconclusive', async (t) => {
  const report = await exploreModel(worker(STYLE), {
    ...only('error'),
    speed: { start: (number) => (number === 4 ? 60_000 : 0) },
  })
  t.like(report, { verdict: 'inconclusive', notHit: [{ reason: 'the program failed before the fault' }] })
})

test('a copy that waits for a lock outside hsmlab survives a race', async (t) => {
  const { objects, command } = firstStart(STYLE, 'overwrites the key of another copy')
  let queue: Promise<string | void> = Promise.resolve()
  const report = await exploreModel(
    { objects, command: (world) => (queue = queue.then(() => command?.(world))) },
    only('race'),
  )
  t.is(report.verdict, 'passed')
  t.deepEqual(report.calls[1]?.ways.race, { outcome: 'survived', hits: 1, checks: ['resources'] })
})

test('a machine that becomes much slower after the clean runs causes no hang', async (t) => {
  const report = await exploreModel(worker(STYLE), {
    ...only('error'),
    speed: { start: (number) => (number < 4 ? 0 : 15_000) },
  })
  t.deepEqual([report.verdict, report.warnings], ['passed', []])
})

test('two copies that each upload a result are a possible loss, which the check decides', async (t) => {
  const uploader = (check?: Model['check']): Model => ({
    objects: {},
    ...(check && { check }),
    command: async (world) => {
      const { get, put } = clientOf(world, STYLE)
      if ((await get('part')) !== undefined) return
      await put('part', sealed('data', world.fresh()))
      world.objects.set('/uploads', `${world.objects.get('/uploads') ?? ''}x`)
    },
  })
  const unchecked = await exploreModel(uploader(), only('race'))
  t.is(unchecked.verdict, 'passed')
  t.regex(reportText(unchecked), /part of the second copy is replaced[^]*No findings, but possible data loss/)
  t.deepEqual(
    (
      await exploreModel(
        uploader(() => true),
        only('race'),
      )
    ).possibleLosses,
    [],
  )
  const refuted = await exploreModel(
    uploader(({ objects }) => objects.get('/uploads') === 'x'),
    only('race'),
  )
  t.like(refuted.findings, [{ rank: 1, id: 'loses-data/s3-object/part:race' }])
})

test('a race loses a key file that has no lock, and an entry that is added without a condition', async (t) => {
  const command: Model['command'] = async (world) => {
    const { call, get, put, decrypt } = clientOf(world, STYLE)
    const stored = world.objects.get('/key')
    if (stored === undefined)
      world.objects.set('/key', await call('kms:GenerateDataKey', () => sealed('key', world.fresh())))
    else await decrypt(stored)
    await put('index', `[${sealed('entry', world.fresh())}, ${await get('index')}]`)
  }
  const { findings } = await exploreModel({ objects: { index: '[]' }, command }, only('race'))
  t.deepEqual(findings.map(({ id }) => id).toSorted(), ['loses-data/file//key:race', 'loses-data/s3-object/index:race'])
})

test('a failure is said to be without damage only after a check has passed', async (t) => {
  t.notRegex(reportText(await exploreModel(worker(STYLE), only('persistent'))), /without damage/)
  t.regex(
    reportText(await exploreModel({ ...worker(STYLE), check: () => true }, only('persistent'))),
    /fails without damage/,
  )
})

test('a server that writes its status with each request still loses data', async (t) => {
  const serve: Model['server'] = async (world) => {
    const { get, put } = clientOf(world, STYLE)
    return () => get('key').catch(() => put('key', 'new'))
  }
  const { findings } = await exploreModel(withStatus({ objects: { key: 'old' }, server: serve }), only('persistent'))
  t.deepEqual(
    findings.map(({ id }) => id),
    ['loses-data/s3-object/key'],
  )
})

test('a job with a lease may leave a log of each start', async (t) => {
  const { objects, command } = firstStart({ ...STYLE, variant: 2 })
  const logging: typeof command = (world) =>
    clientOf(world, STYLE)
      .put(`log-${world.fresh()}`, 'started')
      .then(() => command?.(world))
  t.deepEqual((await exploreModel({ objects, command: logging }, only('crash'))).findings, [])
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
  t.deepEqual(report.allowedFailures.map(({ test: name = '' }) => name).sort(), [
    'adds',
    'keeps its key',
    'rotates',
    'saves',
  ])
  const { command } = suite(STYLE)
  const dependent: typeof command = async (world) => (world.selectedTest === 'rotates' ? 'exit 1' : command?.(world))
  t.like(await exploreModel({ objects: {}, command: dependent }, only('error')), {
    verdict: 'inconclusive',
    testsLeftOut: ['rotates'],
  })
})

/** Writes objects, and ignores the failures of those in `optional`. */
const writer = (names: ReadonlyArray<string>, optional: ReadonlyArray<string>): Model => ({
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
  const command: Model['command'] = async ({ call, objects }) => {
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
