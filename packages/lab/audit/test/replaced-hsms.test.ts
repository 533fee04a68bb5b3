import test from 'ava'
import { HSM_RETURN } from '@hsmlab/domain/hsm'
import { diffIn } from '../src/diff/diff.ts'
import { evaluateFacts } from '../src/findings/evaluate-facts.ts'
import { factsIn } from '../src/findings/facts-in.ts'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import type { Logs } from '../src/logs/log-source.ts'
import { CLUSTER, FIRST, logs, memoryLog, SECOND } from './support/memory-logs.ts'
import { DAMAGE, right } from './support/results.ts'
import {
  control,
  generate,
  hsm,
  logsOf,
  NEW,
  onBoth,
  pointAt,
  replicate,
  restore,
  type Script,
  timeOf,
  user,
} from './support/script.ts'

const admin = (changedAt: number) => ({ ...user('admin', 'admin'), changedAt })
const password = (changedAt: number): Script => onBoth('PasswordChanged', admin(changedAt))

/** A new HSM gets these accounts from a backup, and both old HSMs leave. */
const replacement = (account: object): Script => [
  ...restore([account]),
  ...[FIRST, SECOND].map((hsmId) => control('HsmDeleted', { hsmId })),
]
const REPLACED = [...password(1), ...replacement(admin(1))]

const withoutOldLogs = (script: Script): Logs =>
  logs(
    logsOf(script).sources.map((each) =>
      each.log === FIRST || each.log === SECOND ? memoryLog(each.log, [], { broken: DAMAGE }) : each,
    ),
  )

const diffOf = async (all: Logs) => {
  const { changes, uncompared } = right(await diffIn(all, pointAt(1), undefined))
  const fields = changes.flatMap((each) =>
    each.kind === 'hsm' ? [] : each.fields.map(({ name }) => `${each.id} ${name}`),
  )
  return { fields, uncompared }
}

const evidenceIn = async (all: Logs) =>
  evaluateFacts(right(await factsIn(all))).findings.find(({ rule }) => rule === 'one-admin')?.evidence[0]

test('a replacement of all HSMs changes no password', async (t) => {
  t.deepEqual(await diffOf(logsOf(REPLACED)), { fields: [], uncompared: undefined })
})

test('a password change shows before and after a replacement', async (t) => {
  const before = [...password(1), ...password(2), ...replacement(admin(2))]
  const after = [...REPLACED, hsm('PasswordChanged', admin(2), NEW)]
  for (const script of [before, after]) t.deepEqual((await diffOf(logsOf(script))).fields, ['admin password'])
})

test('users are not reported as added if the logs of all earlier HSMs are lost', async (t) => {
  t.deepEqual(await diffOf(withoutOldLogs(REPLACED)), { fields: [], uncompared: [CLUSTER] })
})

test('a finding cites the password that the backup contains, not the restore or a later password', async (t) => {
  const calm = await evidenceIn(logsOf(password(1)))
  t.is(calm?.atMicros, timeOf(0))
  t.deepEqual(await evidenceIn(logsOf([...password(1), ...password(2), ...replacement(admin(1))])), calm)
})

test('a finding cites the login that locked a restored user', async (t) => {
  const guesses = Array.from({ length: 9 }, () =>
    onBoth('LoginRefused', { ...admin(1), hsmReturn: HSM_RETURN.loginFailure }),
  )
  const locked = [...password(1), ...guesses.flat()]
  const calm = await evidenceIn(logsOf(locked))
  t.regex(calm?.text ?? '', /was locked/)
  t.deepEqual(await evidenceIn(logsOf([...locked, ...replacement({ ...admin(1), failures: 9 })])), calm)
})

test('a finding says that the time of a password is unknown if its record is lost', async (t) => {
  t.regex((await evidenceIn(withoutOldLogs(REPLACED)))?.text ?? '', /got a password, at an unknown time before hsm-c+ /)
})

test('a key is not said to come from another cluster if the log of its creation is lost', async (t) => {
  const { lines } = right(await keyHistoryIn(logsOf([replicate(7, 'pay')], FIRST), 'pay', {}))
  t.like(lines, [{ by: 'user1', what: 'stored', detail: 'the record of its creation cannot be read' }])
})

test('a key is not called unused if an HSM with a lost log could have exported it', async (t) => {
  const script = [generate(7, 'before'), control('HsmDeleted', { hsmId: SECOND }), generate(8, 'after')]
  const { findings } = evaluateFacts(right(await factsIn(logsOf(script, SECOND))))
  t.deepEqual(
    findings.flatMap(({ rule, subject }) => (rule === 'unused-key' ? [subject.name] : [])),
    ['after'],
  )
})
