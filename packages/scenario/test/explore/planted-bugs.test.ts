import { createHash } from 'node:crypto'
import test from 'ava'
import { exploreModel } from './model-lab.ts'
import { job, JOB_BUGS, server, SERVER_BUGS, type Style } from './model-programs.ts'

/** Draws a style from a seed. */
const styleOf = (seed: string): Style => {
  const [a = 0, b = 0, c = 0, d = 0] = createHash('sha256').update(seed).digest()
  return { attempts: 4 + (a % 3), backoff: 20 + b, timeout: 500 + 10 * c, hasLog: d % 2 === 0, keyFirst: d % 4 < 2 }
}

const SINGLE_FAULTS = { selection: { only: [], skip: ['pair'] } }

const plant = <Bug extends string>(
  what: string,
  bugs: Readonly<Record<Bug, readonly [number, string]>>,
  program: (style: Style, bug?: Bug) => Parameters<typeof exploreModel>[0],
) => {
  for (const bug of Object.keys(bugs) as Bug[]) {
    const [rank, id] = bugs[bug]
    test(`the worst finding of a ${what} that ${bug} has rank ${rank}`, async (t) => {
      for (const seed of [1, 2]) {
        const { verdict, findings } = await exploreModel(program(styleOf(`${bug} ${seed}`), bug), SINGLE_FAULTS)
        t.is(verdict, 'failed')
        t.like(findings[0], { rank, id, repeats: true })
      }
    })
  }
  test(`a correct ${what} has no finding in any style, also under pairs of faults`, async (t) => {
    for (const seed of [1, 2, 3, 4]) {
      const report = await exploreModel(program(styleOf(`${what} ${seed}`)))
      t.deepEqual(
        report.findings.map(({ sentence }) => sentence),
        [],
      )
      t.like(report, { verdict: 'passed', notTried: 0, warnings: [] })
    }
  })
}

plant('job', JOB_BUGS, job)
plant('server', SERVER_BUGS, server)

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
  t.like((await withCheck('earlier result')).findings, [{ rank: 1, id: 'check-fails/after-failure' }])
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
  const report = await exploreModel(job(STYLE), { hasTime: (isFirstRound) => isFirstRound })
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
