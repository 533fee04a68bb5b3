import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { unnamedCluster } from '@hsmlab/client'
import type { ResetRecord } from '@hsmlab/operator-api'
import { addInstance, addPeriod } from '../../src/findings/add-period.ts'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import type { FindingsReport } from '../../src/findings/finding.ts'
import { findings } from '../../src/findings/findings.ts'
import { findingsSarif } from '../../src/findings/sarif.ts'
import { dataFolder, ONE_RESET, put } from '../support/data-folder.ts'
import { SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import { control, generate, logsOf, pointAt, type Script, timeOf, use } from '../support/script.ts'

/** A period that began after the script's first step. */
const periodOf = async (script: Script, damaged?: string, own?: ResetRecord) => {
  const facts = right(await factsIn(logsOf(script, damaged)))
  return {
    fromMicros: timeOf(0),
    test: 'a test',
    evaluation: E.right({ facts, report: evaluateFacts(facts), record: own }),
  }
}
const FAILED = { fromMicros: 0, test: undefined, evaluation: E.left(DAMAGE) }
const LOOSE = generate(2, 'loose', { CKA_EXTRACTABLE: true })

const ofKeys = (report: ResetRecord | FindingsReport) =>
  report.findings.flatMap(({ rule, subject }) => (subject.kind === 'hsm-key' ? `${rule}/${subject.name}` : []))

test('a period that could not be evaluated never counts as clean', async (t) => {
  const once = addPeriod(ONE_RESET, FAILED)
  t.deepEqual(once.resets.unevaluated, { count: 1, why: DAMAGE.message })
  t.is(addPeriod(once, FAILED).resets.unevaluated?.count, 2)
  t.is(addPeriod(once, await periodOf([])).resets.unevaluated?.count, 1)
  t.is(addPeriod(ONE_RESET, await periodOf([])).resets.unevaluated, undefined)
})

test('a damaged log leaves a period unevaluated, also if its HSM has left the cluster', async (t) => {
  t.truthy(addPeriod(ONE_RESET, await periodOf([], SECOND)).resets.unevaluated)
  t.truthy(addPeriod(ONE_RESET, await periodOf([control('HsmDeleted', { hsmId: SECOND })], SECOND)).resets.unevaluated)
})

test('findings outlast later periods, except those about unused keys', async (t) => {
  t.deepEqual(ofKeys(addPeriod(addPeriod(ONE_RESET, await periodOf([LOOSE])), await periodOf([]))), [
    'extractable-key/loose',
  ])
})

test('another instance passes on the findings and the gaps of its own resets', async (t) => {
  const own = addPeriod(addPeriod({ ...ONE_RESET, lacksUses: true }, await periodOf([LOOSE])), FAILED)
  const both = addInstance(ONE_RESET, await periodOf([], undefined, own))
  t.deepEqual(ofKeys(both), ['extractable-key/loose'])
  t.like(both, { lacksUses: true, resets: { unevaluated: { count: 1 } } })
  t.truthy(addInstance(ONE_RESET, FAILED).resets.unevaluated)
})

test("a discarded use counts for a key of the checkpoint, and not for a new key with a discarded key's handle", async (t) => {
  const keys = [generate(1, 'kept'), generate(2, 'new')]
  const resetRecord = addPeriod(ONE_RESET, await periodOf([...keys, use(1), use(2)]))
  const at = async (index: number) =>
    ofKeys(evaluateFacts(right(await factsIn({ ...logsOf(keys), resetRecord }, { at: pointAt(index) }))))
  t.deepEqual(await at(2), ['unused-key/new'])
  t.deepEqual(await at(1), ['unused-key/kept', 'unused-key/new'])
})

test('a report covers discarded history, and is incomplete after an unevaluated period', async (t) => {
  const root = await dataFolder(t, [generate(1, 'idle')])
  const evaluated = addPeriod(ONE_RESET, await periodOf([LOOSE]))
  const unevaluated = addPeriod(evaluated, FAILED)
  for (const [stored, options, isComplete, expected] of [
    [evaluated, {}, true, ['extractable-key/loose', 'unused-key/idle']],
    [evaluated, { at: pointAt(0) }, true, ['unused-key/idle']],
    [{ ...evaluated, lacksUses: true }, {}, true, ['extractable-key/loose']],
    [unevaluated, {}, false, ['extractable-key/loose']],
    [unevaluated, { isCurrentOnly: true }, true, []],
  ] as const) {
    put(root, 'resets.json', stored)
    const report = right(await findings(root, options))
    t.deepEqual(ofKeys(report), [...expected])
    t.is(report.isIncomplete !== true, isComplete)
    const isDecided = ofKeys(report).includes('unused-key/idle')
    t.deepEqual(
      report.undecided?.map(({ id }) => id),
      isDecided ? undefined : ['unused-key/missing:uses'],
    )
    t.like(findingsSarif(report, { version: '', uri: '' }), {
      runs: [{ invocations: [{ executionSuccessful: isComplete && isDecided }] }],
    })
  }
  put(root, 'resets.json', '{')
  t.true(E.isLeft(await findings(root)))
})

test("a report covers the clients' settings, and refuses an unknown key manager", async (t) => {
  const root = await dataFolder(t, [])
  const plain = unnamedCluster('ca.crt')
  for (const tool of ['cli', 'jce']) {
    const cluster = { ...plain.cluster, options: { disable_key_availability_check: tool === 'jce' } }
    put(root, `etc/cloudhsm-${tool}.cfg`, { clusters: [{ ...plain, cluster }] })
  }
  put(root, 'etc/cloudhsm-pkcs11.cfg', '{')
  const report = right(await findings(root, { keyManagers: ['user1'] }))
  t.deepEqual(
    report.findings.flatMap(({ id, subject }) => (subject.kind === 'client' ? id : [])),
    ['availability-check-off/jce'],
  )
  t.regex(report.notes.join(), /not evaluated: .*pkcs11/)
  t.like(await findings(root, { keyManagers: ['admin'] }), { left: { code: 'UserUnknown' } })
})
