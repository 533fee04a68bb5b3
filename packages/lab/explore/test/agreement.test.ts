/** The search and the incidents share their rules, but collect their evidence in different ways. */
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withCommand } from '@hsmlab/scenario'
import { type HitEvidence, type IncidentStage, NO_ANSWER, OK, type SeenCall } from '@hsmlab/scenario/engine'
import { observeIncident } from '../src/incidents/observe.ts'
import type { Call } from '../src/plan/failure-modes.ts'
import { injectionOf } from '../src/plan/plan.ts'
import { archiver, firstStart, retirement, rotation, secretStore, worker } from './model-clients.ts'
import { exploreModel, type Model, ModelLab } from './model-lab.ts'
import { job, server, STYLE } from './model-programs.ts'

const required = E.mapLeft(({ message }: Readonly<{ message: string }>) => {
  throw new Error(message)
})

/** An incident that fails one call once, or until it is healed. */
const incidentAt = async (lab: ModelLab, isServer: boolean, call: Call, mode: 'error' | 'persistent') => {
  const fault = { fault: 'kill-hsm', hsm: 'hsm-aaaaaaaaaaa' }
  const subject = { command: 'model', ...(isServer && { request: { url: 'http://model' } }) }
  const timeline = [{ _tag: 'fault', at: 500, fault }] as const
  const scenario = withCommand({ name: 'model', duration: 1000, incident: { source: 'a page' }, timeline }, subject)
  const recorded = async () =>
    (await lab.recording()).calls.map((each): SeenCall => ({
      ...each,
      usesHsm: true,
      at: each.atMicros / 1000,
      millis: (each.micros ?? 0) / 1000,
    }))
  const run = async () => {
    await lab.pause(1)
    const running = isServer ? lab.startRequest() : await lab.startProgram()
    return Promise.race([running.ended, lab.pause(10_000).then(() => ({ code: NO_ANSWER }))]).finally(
      () => void running.kill(),
    )
  }
  const stage: IncidentStage = {
    ...lab,
    scenario,
    subject,
    call: () => lab.pause(100).then(() => observer.around(run)),
    restart: () =>
      lab
        .startProgram()
        .then(() => lab.pause(100))
        .then(() => OK),
    isHsmDown: async () => false,
    events: () => [],
    signal: new AbortController().signal,
  }
  const clusterErrors = async () => (await recorded()).filter(({ struck }) => struck).length
  const observer = observeIncident(stage, { ...lab, clusterErrors }, { failOn: 5, acceptances: [] })
  await lab.reset()
  await lab.inject([])
  await observer.beforeStart()
  if (isServer) await stage.restart()
  await stage.call()
  void required(await observer.beforeLoad())
  await stage.call()
  await observer.beforeFault()
  const [before, spans] = [await recorded(), [{ fault, text: '', zones: [], from: lab.now() }] as HitEvidence['spans']]
  await lab.inject([injectionOf({ _tag: 'call', call, mode }, [])])
  await stage.call()
  void required(await observer.afterLoad())
  return observer.evaluate({ scenario, calls: [...before, ...(await recorded())], spans, events: [] }).incident
}

/** The findings of both commands under the same faults, without the incidents' findings of a mere interruption. */
const findingsOf = async (model: Model) => {
  const { calls, findings } = await exploreModel(model, { selection: { only: ['error', 'persistent'], skip: [] } })
  const results = []
  for (const call of calls) {
    for (const mode of ['error', 'persistent'] as const) {
      const lab = new ModelLab(model, {})
      results.push(await lab.drive(incidentAt(lab, model.server !== undefined, call, mode)))
    }
  }
  return {
    outcomes: results.map(({ outcome }) => outcome),
    search: findings.map(({ id }) => id),
    incidents: results
      .flatMap((each) => each.findings ?? [])
      .map(({ id }) => id)
      .filter((id) => !id.startsWith('fails/incident/')),
  }
}

/** The model of a suite is missing, because it needs resets, which only the search follows. */
const CORRECT = {
  job,
  server,
  firstStart,
  rotation,
  retirement,
  worker,
  archiver,
  objectStore: secretStore('store'),
  fileStore: secretStore('/store'),
}

for (const [name, program] of Object.entries(CORRECT)) {
  test(`no incident accuses the correct model ${name} of damage`, async (t) => {
    for (const variant of [0, 1, 2]) {
      const { incidents, outcomes } = await findingsOf(program({ ...STYLE, variant, hasLog: variant === 1 }))
      t.deepEqual(incidents, [], `variant ${variant}`)
      t.true(outcomes.includes(name === 'server' ? 'failed' : 'survived') && !outcomes.includes('not run'))
    }
  })
}

const bugs = <Bug extends string>(
  program: (style: typeof STYLE, bug?: Bug) => Model,
  ids: Partial<Record<Bug, string>>,
) => {
  for (const [bug, id] of Object.entries(ids) as Array<[Bug, string]>) {
    test(`both commands report ${id} for a program that ${bug}`, async (t) => {
      const { search, incidents } = await findingsOf(program(STYLE, bug))
      for (const found of [search, incidents])
        t.true(
          found.some((each) => each.startsWith(id)),
          found.join(),
        )
    })
  }
}

bugs(job, {
  'deletes the record before it stores the new one': 'loses-data/s3-object/record',
  'takes a failed lookup for a missing master key': 'loses-data/s3-object/master',
  'uploads the empty output of a failed encryption': 'loses-data/s3-object/record',
  'stores plain text when encryption fails': 'work-missing/s3-object/record:changed',
  'ignores a failed upload': 'work-missing/s3-object/record',
  'cannot resume unfinished work': 'no-recovery/',
  'crashes after an error': 'crashes/',
  'keeps a lock after an error': 'hangs/',
})
bugs(server, { 'keeps a broken connection': 'no-recovery/', 'keeps one broken connection in its pool': 'no-recovery/' })
bugs(worker, { 'does not close a session after an error': 'leaks/sessions' })
bugs(retirement, {
  'skips a record and disables its key': 'work-missing/s3-object/alice',
  'ignores that the old key stays enabled': 'work-missing/kms-key',
})
bugs(secretStore('store'), {
  'takes a failed decryption for an empty store': 'loses-data/s3-object/store',
  'empties the store before it encrypts': 'loses-data/s3-object/store',
})
bugs(archiver, {
  'takes a failed test for a missing index': 'loses-data/s3-object/index',
  'uploads an empty report': 'work-missing/s3-object/',
})
