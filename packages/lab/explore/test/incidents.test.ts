import test from 'ava'
import { isWaived } from '@hsmlab/scenario'
import type { ExitEvidence } from '@hsmlab/scenario/engine'
import { incidentsJunit } from '../src/incidents/junit.ts'
import { incidentsPage } from '../src/incidents/page.ts'
import { tableVerdict } from '../src/incidents/table.ts'
import { incidentOfModel, type IncidentOptions, type Program } from './model-incident.ts'

const careful: Program =
  ({ sign }) =>
  () =>
    sign() || sign()
const withoutRetry: Program = ({ sign }) => sign

const looksUpAgain: Program = ({ sign, lookUp }) => {
  let hasKey = true
  return () => (hasKey = (hasKey || lookUp()) && sign())
}

const withPool =
  (size: number): Program =>
  ({ sign }) => {
    const works = Array.from({ length: size }, () => true)
    let turn = 0
    return () => {
      turn = (turn + 1) % size
      return (works[turn] = works[turn] === true && sign())
    }
  }

const replacesKey: Program =
  ({ sign, objects }) =>
  () => {
    if (!sign()) objects.set('key', 'new')
    return true
  }

const withLease =
  (millis: number): Program =>
  ({ sign, objects, now }) =>
  () => {
    if (now() < Number(objects.get('lease') ?? 0)) return false
    objects.set('lease', String(now() + millis))
    return sign() && objects.delete('lease')
  }

const hidesError: Program =
  ({ sign, objects, now }) =>
  () => {
    if (sign()) objects.set('signature', `of ${now()}`)
    return true
  }

const withStatus =
  (program: Program): Program =>
  (cluster) => {
    const handle = program(cluster)
    cluster.objects.set('/started', `at ${cluster.now()}.`)
    return () => {
      cluster.objects.set('status', `at ${cluster.now()}`)
      return handle()
    }
  }

const withBreaker =
  (millis: number): Program =>
  ({ sign, now }) => {
    let openUntil = 0
    return () => {
      if (now() < openUntil) return false
      if (!sign()) openUntil = now() + millis
      return now() >= openUntil
    }
  }

/** After its first failure, it makes the call `next` until it exits. */
const exitsAfter =
  (limit: number, next: 'fail' | 'lookUp', evidence?: ExitEvidence): Program =>
  (cluster) => {
    let failures = 0
    return () => cluster[failures === 0 ? 'sign' : next]() || ((failures += 1) === limit && cluster.exit(evidence))
  }

const COMMAND = { isCommand: true }

/** Each program with its effect, the id of its worst finding, and the beginning of its fix. */
const CASES: Readonly<Record<string, readonly [Program, IncidentOptions, string?, string?, string?]>> = {
  'a server that retries': [careful, {}],
  'a command that retries': [careful, COMMAND],
  'a server without a retry': [withoutRetry, {}, 'lost 1 request', 'fails/incident/model', 'Retry the'],
  'a command without a retry': [withoutRetry, COMMAND, 'lost 1 run', 'fails/incident/model', 'Retry the'],
  'a server that looks its key up again': [
    looksUpAgain,
    {},
    'down until the HSM returns',
    'no-recovery/incident/model:until-healed',
    'Reuse the key handle',
  ],
  'a command that looks its key up': [
    ({ lookUp }) => lookUp,
    COMMAND,
    'down until the HSM returns',
    'no-recovery/incident/model:until-healed',
    'Add a third HSM',
  ],
  'a server that keeps a broken session': [
    withPool(1),
    {},
    'down until restarted',
    'no-recovery/incident/model:until-restart',
    'Connect again',
  ],
  'a server with one broken session of fifty': [
    withPool(50),
    {},
    'down until restarted',
    'no-recovery/incident/model:until-restart',
    'Connect again',
  ],
  'a server that exits at its first error': [
    exitsAfter(1, 'fail'),
    {},
    'down until restarted',
    'no-recovery/incident/model:until-restart',
    'Catch the error, or accept a planned exit. The whole server exited after 1 failed call.',
  ],
  'a server that exits because it cannot find its key again': [
    exitsAfter(5, 'lookUp'),
    {},
    'down until restarted',
    'no-recovery/incident/model:until-restart',
    'Catch the error, or accept a planned exit. The whole server exited after 5 failed calls.',
  ],
  'a server that dies late of an uncaught error': [
    exitsAfter(5, 'fail', { isUncaught: true }),
    {},
    'down until restarted',
    'no-recovery/incident/model:until-restart',
    'Catch the error. It ended the whole server after 5 failed calls.',
  ],
  'a server that replaces its key': [replacesKey, {}, 'data loss', 'loses-data/s3-object/key', 'Do not take an error'],
  'a command that replaces its key': [
    replacesKey,
    COMMAND,
    'data loss',
    'loses-data/s3-object/key',
    'Do not take an error',
  ],
  'a command that hides an error': [
    hidesError,
    COMMAND,
    'silent failure',
    'work-missing/s3-object/signature',
    'Pass the error on',
  ],
  'a command with a lease': [withLease(20_000), COMMAND, 'lost 1 run', 'fails/incident/model', 'Retry the'],
  'a command whose lock stays': [
    withLease(1e9),
    COMMAND,
    'down after the incident',
    'no-recovery/incident/model:for-good',
    'Complete or undo',
  ],
}

for (const [title, [program, options, effect, id, ofPkcs11]] of Object.entries(CASES)) {
  test(`${title} has the same result at any speed, with any client, and with an unrelated write: ${effect ?? 'survived'}`, async (t) => {
    for (const variant of [program, withStatus(program)]) {
      for (const more of [{}, { millis: 3000 }, { name: 'cloudhsm-cli:sign' }]) {
        const result = await incidentOfModel(variant, { ...options, ...more })
        // Only PKCS#11 has sessions.
        const fix = 'name' in more ? ofPkcs11?.replace('Connect again', 'Release what') : ofPkcs11
        t.deepEqual(
          [result.outcome, result.effect, result.findings?.[0]?.id, result.fix?.text.slice(0, fix?.length)],
          [effect === undefined ? 'survived' : 'failed', effect, id, fix],
        )
      }
    }
  })
}

test('a job that keeps its newest backups survives, in whichever run it removes the first one', async (t) => {
  for (let kept = 1; kept <= 7; kept += 1) {
    let runs = 0
    const job: Program = (cluster) => () => {
      cluster.objects.set(`backup-${(runs += 1)}`, `of run ${runs}`)
      cluster.objects.delete(`backup-${runs - kept}`)
      return careful(cluster)()
    }
    t.like(await incidentOfModel(job, COMMAND), { outcome: 'survived', effect: undefined }, `${kept}`)
  }
})

test('each client gets advice that fits it, and an incident can have its own', async (t) => {
  const fixOf = async (options: IncidentOptions) => (await incidentOfModel(withoutRetry, options)).fix?.text ?? ''
  t.regex(await fixOf({}), /CKR_DEVICE_ERROR/)
  t.regex(await fixOf({ name: 'cloudhsm-cli:sign' }), /cloudhsm-cli/)
  t.regex(await fixOf({ name: 'kms:Sign' }), /SDKs do not retry/)
  t.is(await fixOf({ incident: { fix: 'Call\nus.' } }), 'Call us.')
})

test('an incident that finds no call in flight is not hit, unless any call counts', async (t) => {
  t.like(await incidentOfModel(looksUpAgain, { isInFlight: false }), { outcome: 'not hit', isMissed: true })
  for (const name of ['C_Sign', 'cloudhsm-cli:sign', 'kms:Sign']) {
    const result = await incidentOfModel(careful, { name, isInFlight: false, incident: { hitBy: 'call' } })
    t.like(result, { outcome: 'survived', checks: ['resources', 'recovery'] })
  }
  t.like(await incidentOfModel(() => () => true, { isInFlight: false, incident: { hitBy: 'call' } }), {
    outcome: 'not hit',
    isMissed: undefined,
  })
})

test('a client that does not look up new addresses is not hit by stale ones', async (t) => {
  const { outcome, found } = await incidentOfModel(careful, {
    isInFlight: false,
    incident: { hitBy: 'call', needs: 'configure' },
  })
  t.is(outcome, 'not hit')
  t.regex(found, /--configure/)
})

test('the check sees the output of the run that was hit, and must pass before the incident', async (t) => {
  const program: Program =
    ({ sign, objects }) =>
    () => {
      objects.set('/output', sign() ? 'signature' : 'none')
      return true
    }
  const { findings, fix } = await incidentOfModel(program, {
    ...COMMAND,
    check: ({ objects }) => objects.get('/output') === 'signature',
  })
  t.like(findings, [{ id: 'check-fails/after-success/model', rank: 2 }])
  t.is(fix, undefined)
  await t.throwsAsync(incidentOfModel(careful, { check: () => false }), {
    message: /^Without any fault the check fails/,
  })
})

test('--fail-on and an accepted id allow a finding, and no other', async (t) => {
  const accepting = (pattern: string) => ({ acceptances: [{ line: 1, pattern, reason: '' }] })
  for (const gate of [{ failOn: 4 } as const, accepting('fails/incident/model')]) {
    t.true(isWaived(await incidentOfModel(withoutRetry, gate)))
    t.false(isWaived(await incidentOfModel(looksUpAgain, gate)))
  }
  t.false(isWaived(await incidentOfModel(withPool(1), accepting('no-recovery/incident/model:until-healed'))))
  const both: Program = (cluster) => {
    const handle = withPool(1)(cluster)
    return () => replacesKey({ ...cluster, sign: handle })() && handle()
  }
  const result = await incidentOfModel(both, accepting('loses-data/s3-object/key'))
  t.like(result, { effect: 'down until restarted', findings: [{ waiver: 'accepted' }, { waiver: undefined }] })
})

test("the page and the JUnit file have each outcome, and show the user's text as text", async (t) => {
  const evil = '<script>"&'
  const results = [
    ...(['survived', 'failed', 'not hit', 'not run'] as const).map((outcome) => ({ outcome, found: evil })),
    await incidentOfModel(withoutRetry, { failOn: 4 }),
  ]
  const incidents = results.map((result, i) => ({ ...result, name: `n${i}`, title: evil, source: 'a page' }))
  const table = {
    verdict: tableVerdict(incidents),
    command: evil,
    deployment: '',
    rulesOff: [],
    incidents,
    skipped: ['new-key'],
  }
  t.regex(incidentsJunit(table), /tests="5" failures="1" errors="1" skipped="2"/)
  t.true(
    incidentsPage(table).includes(
      '5 incidents: 1 survived, 1 failed, 1 allowed, 1 not hit, 1 not run. Left out by --skip: new-key.',
    ),
  )
  for (const text of [incidentsJunit(table), incidentsPage(table)]) t.false(text.includes('<script'))
})

test('incidents that hit nothing, or whose fault missed its call, are inconclusive in every report', (t) => {
  const row = { name: 'n', title: '', source: '', found: '' }
  const [survived, notHit] = [{ ...row, outcome: 'survived' } as const, { ...row, outcome: 'not hit' } as const]
  t.is(tableVerdict([survived, notHit]), 'passed')
  for (const incidents of [[notHit], [survived, { ...notHit, isMissed: true } as const]]) {
    const table = {
      verdict: tableVerdict(incidents),
      command: '',
      deployment: '',
      rulesOff: [],
      incidents,
      skipped: [],
    }
    t.is(table.verdict, 'inconclusive')
    t.regex(incidentsJunit(table), /errors="1"/)
    t.regex(incidentsPage(table), /INCONCLUSIVE/)
  }
})

test('a check that keeps failing with the error of an outage never passes, whatever is waived', async (t) => {
  for (const [title, [program, options]] of Object.entries(CASES)) {
    let isHit = false
    const noticing: Program = (cluster) => {
      const noting = (call: () => boolean) => () => call() || !(isHit = true)
      return program({ ...cluster, sign: noting(cluster.sign), lookUp: noting(cluster.lookUp) })
    }
    const acceptances = ['fails', 'no-recovery'].map((pattern) => ({ line: 1, pattern, reason: '' }))
    const result = await incidentOfModel(noticing, { ...options, acceptances, check: ({ fail }) => !isHit || fail() })
    t.true(result.outcome === 'not run' || (result.outcome === 'failed' && !isWaived(result)), title)
  }
})

test('a check that the healed cluster refuses once is repeated', async (t) => {
  let checks = 0
  const result = await incidentOfModel(careful, { check: ({ fail }) => (checks += 1) !== 2 || fail() })
  t.true(result.outcome === 'survived' && result.checks?.includes('check'))
})

test('an open circuit breaker and a late exit cost only requests, at any speed', async (t) => {
  for (const millis of [5, 3000]) {
    const resultOf = (program: Program) => incidentOfModel(program, { millis, failOn: 4 })
    t.true(isWaived(await resultOf(withBreaker(60_000))))
    t.is((await resultOf(withBreaker(Infinity))).effect, 'down until restarted')
    const supervised = await resultOf(exitsAfter(5, 'fail', { lastOutput: ['giving up'] }))
    t.true(isWaived(supervised))
    t.regex(supervised.notes?.join() ?? '', /a supervisor restarts it.*"giving up"/)
    t.regex((await resultOf(exitsAfter(1, 'fail', { lastOutput: ['giving up'] }))).found ?? '', /"giving up"/)
  }
})
