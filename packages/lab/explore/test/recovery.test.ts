import test from 'ava'
import { type ExitEvidence, OK } from '@hsmlab/scenario/engine'
import { findingLines } from '../src/report/text.ts'
import { isLateExit } from '../src/trial/late-exit.ts'
import { untilServing } from '../src/trial/recovery.ts'
import { exploreModel, type Model, type World } from './model-lab.ts'
import { retrying, STYLE } from './model-programs.ts'

const only = (...names: string[]) => ({ selection: { only: names, skip: [] } })

const signer = (world: World, attempts: number) => () =>
  retrying(world, { ...STYLE, attempts })(() => world.call('kms:Sign', () => true, 1000))

/** `onFailure` gets the number of failed requests in a row, and returns for how many milliseconds the server refuses requests. */
const serverThat = (attempts: number, onFailure: (failures: number, world: World) => number | void): Model => ({
  objects: {},
  server: async (world) => {
    if (world.objects.has('/lock')) throw new Error('locked')
    let [failures, openUntil] = [0, 0]
    return async () => {
      if (world.now() < openUntil) throw new Error('503')
      await signer(world, attempts)().catch((error: unknown) => {
        openUntil = world.now() + (onFailure((failures += 1), world) ?? 0)
        throw error
      })
      failures = 0
    }
  },
})

const breaker = (attempts: number, threshold: number, millis: number) =>
  serverThat(attempts, (failures) => (failures >= threshold ? millis : 0))
const exiting = (attempts: number, limit: number, code = 'exit 1', evidence: ExitEvidence = {}) =>
  serverThat(attempts, (failures, { exit }) => (failures === limit ? exit(code, evidence) : 0))

test('a circuit breaker passes with any threshold and number of retries, unless it never closes', async (t) => {
  for (const attempts of [1, 3]) {
    for (const threshold of [1, 2, 20]) {
      const correct = await exploreModel(breaker(attempts, threshold, 60_000))
      t.like(correct, { verdict: 'passed', warnings: [] })
      t.regex(correct.notes.join('\n'), /^.*needs more than 11 s to serve again.*$/)
      const { findings } = await exploreModel(breaker(attempts, threshold, Infinity))
      t.like(findings[0], { symptom: 'no-recovery', repeats: true })
      for (const { sentence } of findings) t.regex(sentence, /within 65 s/)
    }
  }
})

test('a finding costs one full wait, however many runs show it', async (t) => {
  const { findings, virtualMillis } = await exploreModel(breaker(1, 1, Infinity), only('error', 'throttled'))
  t.like(findings, [{ plans: 4 }, undefined])
  // The rest is four short waits and the clean runs.
  t.true(virtualMillis < 2 * 65_000, `${virtualMillis}`)
})

test('a search that is interrupted before the full wait neither accuses nor passes a server', async (t) => {
  for (const millis of [60_000, Infinity]) {
    const report = await exploreModel(breaker(1, 1, millis), { ...only('error'), stopsBeforeFullWait: true })
    t.like(report, { verdict: 'inconclusive', findings: [] })
    t.regex(report.warnings.join(), /hsmlab stopped before it could wait longer/)
  }
})

test('a breaker that closes does not hide a bug with the same id', async (t) => {
  const model: Model = {
    objects: {},
    server: async (world) => {
      let [requests, openUntil] = [0, 0]
      return async () => {
        if (world.now() < openUntil) throw new Error('503')
        requests += 1
        await signer(world, 1)().catch(() => (openUntil = requests === 1 ? world.now() + 30_000 : Infinity))
      }
    },
  }
  t.regex((await exploreModel(model, only('error'))).findings[0]?.sentence ?? '', /kms:Sign #2 .* within 65 s/)
})

test('a server that waits out a breaker during its start-up passes, unless it never starts', async (t) => {
  const waiting = (millis: number): Model => ({
    objects: {},
    server: async (world) => {
      const sign = signer(world, 1)
      await sign().catch(() => world.sleep(millis).then(sign))
      return sign
    },
  })
  t.is((await exploreModel(waiting(60_000), only('start-up', 'persistent'))).verdict, 'passed')
  t.like((await exploreModel(waiting(1e9), only('start-up', 'persistent'))).findings, [{ symptom: 'hangs' }])
})

test('an outage that does not repeat gets a note', async (t) => {
  let outages = 0
  const model = serverThat(1, () => ((outages += 1) === 1 ? Infinity : 0))
  t.regex((await exploreModel(model, only('error'))).notes.join(), /It may be flaky/)
})

test('an outage that lasts for the full wait stays a finding, even if the run alone recovers', async (t) => {
  let outages = 0
  const model = serverThat(1, () => ((outages += 1) <= 2 ? Infinity : 0))
  const report = await exploreModel(model, { ...only('error', 'kms:Sign#1'), jobs: 2 })
  t.like(report, { verdict: 'failed', findings: [{ symptom: 'no-recovery', repeats: false }] })
})

test('data that is lost in such an outage stays a finding', async (t) => {
  let outages = 0
  const model = serverThat(1, (_, { objects }) => {
    if ((outages += 1) > 1) return 0
    objects.delete('key')
    return Infinity
  })
  const { findings } = await exploreModel({ ...model, objects: { key: 'the only copy' } }, only('error'))
  t.like(findings, [{ id: 'loses-data/s3-object/key', repeats: false }])
})

test('a short series of successes late in the full wait is no recovery', async (t) => {
  let [time, sent] = [0, 0]
  const requests = {
    send: async () => ({ code: time > 20_000 && (sent += 1) % 15 > 0 ? OK : 'HTTP 503' }),
    now: () => time,
    pause: async (millis: number) => void (time += millis),
    hasExited: () => false,
    signal: new AbortController().signal,
  }
  t.like(await untilServing(requests, { recovery: 10_000, successes: 10 }, true), { failure: { code: 'HTTP 503' } })
})

test('a server that exits late in an outage is started again, and gets a note', async (t) => {
  for (const model of [exiting(1, 2), exiting(3, 5), exiting(3, 30, 'SIGTERM')]) {
    for (const speed of [{}, { call: 300 }]) {
      const { verdict, notes, allowedFailures } = await exploreModel(model, { speed })
      t.is(verdict, 'passed')
      t.regex(notes.join(), /serves when it is started again/)
      t.like(allowedFailures, [{ checks: ['resources', 'recovery'] }])
    }
  }
})

test('an exit at the first failed request is a finding whose advice has the number of failed calls', async (t) => {
  t.regex((await exploreModel(exiting(1, 1))).findings[0]?.cure ?? '', /after 1 failed call\./)
  t.regex((await exploreModel(exiting(3, 1))).findings[0]?.cure ?? '', /after 3 failed calls\./)
})

test('an exit that the runtime reports as an uncaught error is a finding with the same id, however late it is', async (t) => {
  for (const limit of [1, 5]) {
    const { findings, notes } = await exploreModel(
      exiting(1, limit, 'exit 1', { isUncaught: true }),
      only('persistent'),
    )
    t.like(findings, [{ id: 'no-recovery/error/kms:Sign' }])
    t.regex(findings[0]?.sentence ?? '', /dies of an uncaught error \(exit 1\)/)
    t.regex(findings[0]?.cure ?? '', /^Catch the error\. (?!.*planned)/)
    t.deepEqual(notes, [])
  }
})

test('any other exit shows the last output, and has advice for an error and for a planned exit', async (t) => {
  const { findings } = await exploreModel(exiting(1, 1, 'exit 1', { lastOutput: ['giving up'] }), only('persistent'))
  t.regex(
    findings.flatMap(findingLines).join('\n'),
    /Output: +giving up\nFix: +Catch the error, or accept .*--accepted/,
  )
  const late = serverThat(1, (failures, { exit, fresh }) =>
    failures === 2 ? exit('exit 1', { lastOutput: [`line ${fresh()}`] }) : 0,
  )
  const { notes } = await exploreModel(late)
  t.is(notes.length, 1)
  t.regex(notes.join(), /catch that error.* If the exit is planned.* Its last output: "line \d+"\.$/)
})

test('the advice for a server that does not recover comes from the error that lasts after the heal', async (t) => {
  /** `errorOf` gives the error of the next call after some failures. `undefined`: the server makes no call. */
  const adviceAfter = async (fault: string, errorOf: (failures: number) => string | undefined) => {
    const server = async ({ call }: World) => {
      let failures = 0
      return async () => {
        const error = failures === 0 ? '' : errorOf(failures)
        if (error === undefined) throw new Error('503')
        await call('C_Sign', () => error === '' || new Error(error)).catch(() => {
          failures += 1
          throw new Error('503')
        })
      }
    }
    return (await exploreModel({ objects: {}, server }, only(fault, 'C_Sign#1'))).findings[0]?.cure ?? ''
  }
  const [handle, login] = ['CKR_KEY_HANDLE_INVALID', 'CKR_USER_NOT_LOGGED_IN']
  t.regex(await adviceAfter('error', () => handle), /^Find the key again/)
  t.regex(await adviceAfter('error', (failures) => (failures < 5 ? handle : login)), /^Log in again/)
  t.regex(await adviceAfter('error', () => 'CKR_DEVICE_ERROR'), /^Connect again/)
  t.regex(await adviceAfter('error', (failures) => (failures < 3 ? handle : undefined)), /^Connect again/)
})

test('a late exit is a finding if it is a crash, or if the server cannot start again', async (t) => {
  t.like((await exploreModel(exiting(1, 5, 'SIGSEGV'))).findings, [{ symptom: 'crashes' }])
  const leavesLock = serverThat(1, (failures, { objects, exit }) => {
    if (failures < 5) return
    objects.set('/lock', 'held')
    exit('exit 1')
  })
  t.like((await exploreModel(leavesLock)).findings, [{ prefix: 'no-recovery/second-run' }])
})

test("the SDK's retries of a background call count as one failure", (t) => {
  const call = { name: 'kms:Sign', result: 'KMSInternalException', struck: true }
  const later = { results: [{ code: 'HTTP 503' }], failedBefore: 1 }
  t.false(isLateExit({ text: 'exit 1' }, [call, { ...call, isRetry: true }], later, [call.name]))
  t.true(isLateExit({ text: 'exit 1' }, [call, call], undefined, [call.name]))
})

test('a server that answers without the result of its call gets a note, however few calls it made', async (t) => {
  const notesOf = async (server: NonNullable<Model['server']>) =>
    (await exploreModel({ objects: {}, server }, only('persistent'))).notes.join('\n')
  const givesUpAfter = (refusals: number) => async (world: World) => {
    let failures = 0
    return async () =>
      failures > refusals ||
      signer(world, 1)().catch((error: unknown) => {
        if ((failures += 1) <= refusals) throw error
      })
  }
  const loadsKey = (isRetried: boolean) => async (world: World) => {
    let hasKey = await signer(world, 1)().catch(() => !isRetried)
    return async () => (hasKey ||= await signer(world, 1)())
  }
  t.regex(await notesOf(givesUpAfter(0)), /every request succeeds, although a call of kms:Sign never succeeded/)
  t.regex(await notesOf(givesUpAfter(3)), /some requests succeed, although/)
  t.regex(await notesOf(loadsKey(false)), /the server answers requests, although/)
  t.deepEqual([await notesOf(givesUpAfter(Infinity)), await notesOf(loadsKey(true))], ['', ''])
})
