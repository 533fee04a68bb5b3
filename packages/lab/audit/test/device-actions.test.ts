import test from 'ava'
import { activityIn } from '../src/actions/activity.ts'
import { FIRST } from './support/memory-logs.ts'
import { right } from './support/results.ts'
import { control, hsm, logsOf, type Script, step, timeOf } from './support/script.ts'

const NEW = 'hsm-zzzzzzzzzzz'
const ofFirst = (type: string, data = {}) => control(type, { hsmId: FIRST, ...data })
const ZEROIZED = hsm('HsmZeroized', {})
const FOUND = ofFirst('HsmDegraded', { reason: 'The HSM was zeroized.' })
const SILENT = ofFirst('HsmDegraded', { reason: 'Silent.' })
const DELETION = ofFirst('HsmDeletionStarted')
const REPLACEMENT = ofFirst('HsmReplacementStarted', { replacementId: NEW, lane: 9, origin: 'backup' })
const RETIREMENT = ofFirst('HsmRetirementScheduled', { replacementId: NEW })
const JOINED = control('HsmCreated', { hsmId: NEW })

const activityOf = async (script: Script, damaged?: string) =>
  right(await activityIn(logsOf(script, damaged), { from: timeOf(0) }, () => true))

const CASES: ReadonlyArray<readonly [string, Script, string]> = [
  ['tampering', [ZEROIZED, FOUND, REPLACEMENT, JOINED], 'tampered with, degraded, replacement started, replaced'],
  ['tampering that the controller has not seen', [ZEROIZED], 'tampered with'],
  ['tampering that the HSM could not log', [FOUND], 'tampered with, degraded'],
  ['a deletion', [DELETION, ZEROIZED, ofFirst('HsmDeleted')], 'zeroized'],
  ['a deletion by a controller whose clock is ahead', [ZEROIZED, DELETION], 'zeroized'],
  ['a short outage', [SILENT, ofFirst('HsmRecovered')], 'degraded, recovered'],
  ['a long outage', [SILENT, REPLACEMENT, ZEROIZED], 'degraded, replacement started, zeroized'],
  ['a retirement', [RETIREMENT, JOINED, DELETION, ZEROIZED], 'replacement started, replaced, zeroized'],
]

for (const [name, script, expected] of CASES) {
  test(`the actions after ${name} are: ${expected}`, async (t) => {
    const { actions, broken } = await activityOf(script)
    t.is(actions.map(({ what }) => what.replace('HSM ', '')).join(', '), expected)
    t.true(actions.every(({ hsmId, detail }) => hsmId === FIRST && detail.includes(FIRST)))
    t.deepEqual(broken, [])
  })
}

test('a zeroization is called routine only after the order to remove the HSM', async (t) => {
  t.regex((await activityOf([DELETION, ZEROIZED])).actions[0]?.detail ?? '', /after its removal/)
  t.regex((await activityOf([SILENT, ZEROIZED, REPLACEMENT])).actions[1]?.detail ?? '', /case was opened, or a clock/)
  t.like(await activityOf([ZEROIZED], 'controller'), {
    actions: [{ what: 'HSM zeroized', detail: `${FIRST}, for an unknown cause` }],
    broken: [{ log: 'controller' }],
  })
})

test('a tampering is called injected only if the operator has recorded that fault for this HSM', async (t) => {
  const tamper = (hsmId: string) =>
    step('operator', 'FaultInjected', {
      id: 'f1',
      fault: { fault: 'tamper', hsm: hsmId },
      source: 'kit',
      fromMicros: 1,
    })
  const detailOf = async (hsmId: string, damaged?: string) =>
    (await activityOf([tamper(hsmId), ZEROIZED], damaged)).actions[0]?.detail ?? ''
  t.regex(await detailOf(FIRST), /this was the injected fault f1, from a test kit/)
  t.notRegex(await detailOf(NEW), /injected/)
  t.regex(await detailOf(NEW, 'operator'), /cannot be read, so this may have been/)
})
