import test from 'ava'
import { describeOpenFailure, type OpenFailure } from '../src/failure.ts'

const messageOf = (failure: OpenFailure): string => describeOpenFailure(failure, 'hsm-one')

test('a failure message says what happened and where', (t) => {
  t.is(messageOf({ _tag: 'StoreLocked' }), 'The log of hsm-one is open in another process.')
  t.is(messageOf({ _tag: 'StoreMissing' }), 'There is no log of hsm-one here.')
  t.is(
    messageOf({ _tag: 'LogDamaged', position: 41, what: 'gap' }),
    'The log of hsm-one is damaged: record 41 is missing.',
  )
  t.is(
    messageOf({ _tag: 'LogRolledBack', remembered: 12, found: 1 }),
    'The log of hsm-one went back in time: it holds 1 record where 12 records had been acknowledged. An older copy, or a lost tail.',
  )
  t.is(
    messageOf({ _tag: 'LogMissing', remembered: 3 }),
    'The log of hsm-one is gone: its head file remembers 3 records.',
  )
  t.is(
    messageOf({ _tag: 'LogForeign', expected: 'hsm-one', found: 'hsm-two' }),
    'The log in the folder of hsm-one belongs to hsm-two.',
  )
  t.is(
    messageOf({ _tag: 'HeadFileDamaged', what: 'rolled-back' }),
    "The head file of hsm-one's log is older than the log.",
  )
})

test('every failure has a distinct message', (t) => {
  const failures: ReadonlyArray<OpenFailure> = [
    ...(['StoreLocked', 'StoreMissing', 'StoreDamaged', 'StoreFull', 'StoreUnavailable'] as const).map((_tag) => ({
      _tag,
    })),
    ...(['gap', 'chain', 'mac', 'malformed', 'head', 'fork'] as const).map(
      (what) => ({ _tag: 'LogDamaged', position: 0, what }) as const,
    ),
    { _tag: 'LogRolledBack', remembered: 2, found: 1 },
    { _tag: 'LogMissing', remembered: 2 },
    { _tag: 'LogForeign', expected: 'hsm-one', found: 'hsm-two' },
    ...(['missing', 'malformed', 'foreign', 'rolled-back'] as const).map(
      (what) => ({ _tag: 'HeadFileDamaged', what }) as const,
    ),
  ]
  t.is(new Set(failures.map(messageOf)).size, failures.length)
})

test('a failure message includes only the error code of its cause', (t) => {
  const cause = Object.assign(new Error('password1'), { code: 'EPERM' })
  t.is(messageOf({ _tag: 'StoreUnavailable', cause }), "The files of hsm-one's log cannot be read or written (EPERM).")
  t.false(messageOf({ _tag: 'StoreUnavailable', cause: new Error('password1') }).includes('password1'))
})
