import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Plan } from '../../src/explore/plan.ts'
import { runUnderFaults } from '../../src/explore/trial.ts'
import { OK } from '../../src/load/samples.ts'
import { scriptedControl, UNREACHABLE } from '../support/scripted-control.ts'

const PLAN: Plan = [{ _tag: 'outage', place: 'zone-1', zone: 'us-east-1a' }]
const SUBJECT = { command: 'sign', check: 'verify', timeout: 1000, signal: new AbortController().signal }

/** `failing`: the control method, or the command (`program` or `check`), that fails. */
const runWith = async (failing?: string) => {
  const steps: string[] = []
  const run = async (name: string) => {
    steps.push(name)
    return { code: name === failing ? 'exit 1' : OK }
  }
  return { steps, result: await runUnderFaults(scriptedControl(steps, failing), { run }, SUBJECT, PLAN) }
}

test('a trial heals its faults after the program and before the check', async (t) => {
  const { steps, result } = await runWith()
  t.deepEqual(steps, [
    'chaosInject',
    'startRecording',
    'program',
    'stopRecording',
    'recordedCalls',
    'chaosHeal',
    'check',
  ])
  t.like(result, { _tag: 'Right', right: { symptom: undefined, unrecorded: 3 } })
})

test('a failed check is a symptom of the program', async (t) => {
  t.like((await runWith('check')).result, { right: { symptom: { kind: 'check-fails' } } })
})

test('after a failed program, the faults are healed and the check is skipped', async (t) => {
  const { steps, result } = await runWith('program')
  t.is(steps.at(-1), 'chaosHeal')
  t.like(result, { right: { symptom: { kind: 'fails' } } })
})

for (const [method, step] of [
  ['chaosInject', 'inject a fault'],
  ['startRecording', 'start to record calls'],
  ['stopRecording', 'stop recording calls'],
  ['recordedCalls', 'read the recorded calls'],
  ['chaosHeal', 'heal its faults'],
] as const) {
  test(`a failed ${method} stops the trial as a failure of hsmlab`, async (t) => {
    const { steps, result } = await runWith(method)
    const message = `hsmlab could not ${step}. This is not a failure of your program. ${UNREACHABLE.message}`
    t.deepEqual(result, E.left({ code: UNREACHABLE.code, message }))
    t.is(steps.at(-1), method)
  })
}
