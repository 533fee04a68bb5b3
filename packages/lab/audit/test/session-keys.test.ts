import test from 'ava'
import type { Action } from '../src/actions/action.ts'
import { activityIn } from '../src/actions/activity.ts'
import { countSessionKeys } from '../src/actions/count-session-keys.ts'
import { userHistoryIn } from '../src/key-history/user-history.ts'
import { evaluateFacts } from '../src/findings/evaluate-facts.ts'
import { factsIn } from '../src/findings/facts-in.ts'
import { hsmKeyHistoryIn } from '../src/key-history/build-key-history.ts'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import { FIRST, SECOND } from './support/memory-logs.ts'
import { right } from './support/results.ts'
import {
  generate,
  hsm,
  logsOf,
  onBoth,
  record,
  REFUSED,
  replicate,
  request,
  type Script,
  type Step,
  timeOf,
  user,
  USES_LOST,
  wrap,
} from './support/script.ts'

const KEK = 1
const session = (handle: number): Step => hsm('SessionKeyGenerated', { handle })
const origin = (by: string, through: number) => ({ origin: { by, through, aesWrap: by === 'unwrap' } })
const sessionFrom = (handle: number, by: string, through: number): Step =>
  hsm('SessionKeyCreated', { handle, ...origin(by, through) })
const tokenFrom = (handle: number, by: string, through: number): Step =>
  hsm('KeyCreated', { record: record(handle, 'token'), ...origin(by, through) })
const gone = (handle: number): Step => hsm('SessionKeyDestroyed', { handle })
const read = (handle: number, more = {}): Step => request(handle, 'read in the clear', more)

const lineOf = ({ kind, key, what, count, detail }: Action): string =>
  kind === 'session' ? `${count}× ${what} ${detail.replace(/0x0+/, '')}`.trim() : `${kind}: ${what} ${Number(key)}`

const summaryOf = async (script: Script, damaged?: string) => {
  const logs = logsOf([generate(KEK, 'kek'), ...script], damaged)
  const { index, actions, secondLines } = right(await activityIn(logs, { from: timeOf(1) }, ({ key }) => key !== ''))
  return { lines: countSessionKeys(index, actions), secondLines: countSessionKeys(index, secondLines) }
}

const CASES: Record<string, readonly [Script, ...string[]]> = {
  'wrapped data keys': [
    [2, 3].flatMap((handle) => [session(handle), wrap(handle, KEK), gone(handle)]),
    '2× generated',
    '2× exported wrapped under 1 "kek"',
    '2× deleted',
  ],
  'unwrapped data keys that are read': [
    [2, 3].flatMap((handle) => [sessionFrom(handle, 'unwrap', KEK), read(handle, { count: 2 })]),
    '2× unwrapped under 1 "kek"',
    '4× read in the clear',
  ],
  'session keys under and from other session keys': [
    [2, 4].flatMap((handle) => [session(handle), sessionFrom(handle + 1, 'derive', handle), wrap(handle + 1, handle)]),
    '2× generated',
    '2× derived from a session key',
    '2× exported wrapped under a session key',
  ],
  'a refusal': [[session(2), read(2, REFUSED)], '1× generated', 'refusal: read in the clear 2'],
  'a token key under a session key, which another one protects': [
    [session(2), session(3), wrap(KEK, 2), wrap(2, 3), read(3)],
    'change: generated 2',
    'change: generated 3',
    'export: exported 1',
    'export: exported 2',
    'export: read in the clear 3',
  ],
  'a token key that is unwrapped with a session key': [
    [session(2), tokenFrom(3, 'unwrap', 2), gone(2)],
    'change: generated 2',
    'change: unwrapped 3',
    'change: deleted 2',
  ],
  'a session pair that wraps a token key': [
    [hsm('SessionKeyPairGenerated', { privateHandle: 2, publicHandle: 3 }), wrap(KEK, 3), read(2)],
    'change: generated 2',
    'export: exported 1',
    'export: read in the clear 2',
  ],
  'a session copy of a token key': [
    [sessionFrom(2, 'copy', KEK), read(2)],
    'change: copied 2',
    'export: read in the clear 2',
  ],
  'a session key that becomes a token key': [
    [session(2), wrap(2, KEK), hsm('KeyChanged', { what: 'attributes', record: record(2, 'kept') })],
    'change: generated 2',
    'export: exported 2',
    'change: changed 2',
  ],
  'an unwrapped session key that may be a wrapped token key': [
    [
      sessionFrom(2, 'unwrap', KEK),
      generate(3, 'pay'),
      wrap(3, KEK),
      sessionFrom(4, 'unwrap', KEK),
      read(2),
      read(4),
      gone(4),
    ],
    '2× unwrapped under 1 "kek"',
    'change: generated 3',
    'export: exported 3',
    '1× read in the clear',
    'export: read in the clear 4',
    '1× deleted',
  ],
  'a session key that may have been unwrapped as a token key': [
    [generate(2, 'other'), session(3), wrap(3, 2), wrap(3, KEK), tokenFrom(4, 'unwrap', KEK), read(3)],
    'change: generated 2',
    '1× generated',
    'export: exported 3',
    '1× exported wrapped under 1 "kek"',
    'change: unwrapped 4',
    'export: read in the clear 3',
  ],
  'a session key that is wrapped only after the unwrap of a token key': [
    [tokenFrom(2, 'unwrap', KEK), session(3), wrap(3, KEK), read(3)],
    'change: unwrapped 2',
    '1× generated',
    '1× exported wrapped under 1 "kek"',
    '1× read in the clear',
  ],
  'a session key that may have been unwrapped again to wrap a token key': [
    [session(2), wrap(2, KEK), read(2), sessionFrom(3, 'unwrap', KEK), wrap(KEK, 3)],
    '1× generated',
    '1× exported wrapped under 1 "kek"',
    'export: read in the clear 2',
    'change: unwrapped 3',
    'export: exported 1',
  ],
  'a key whose creation is in no log': [[wrap(2, KEK)], 'export: exported 2'],
}

for (const [name, [script, ...lines]] of Object.entries(CASES))
  test(`a summary lists only the session keys that concern a token key: ${name}`, async (t) => {
    t.deepEqual((await summaryOf(script)).lines.map(lineOf), lines)
  })

const ORIGINS: Record<string, readonly [Script, isPossible: boolean]> = {
  'under the same key': [[wrap(2, KEK), tokenFrom(9, 'unwrap', KEK)], true],
  'under the other half of a pair': [
    [hsm('SessionKeyPairGenerated', { privateHandle: 3, publicHandle: 4 }), wrap(2, 4), tokenFrom(9, 'unwrap', 3)],
    true,
  ],
  'through a second session key': [
    [session(3), wrap(2, 3), sessionFrom(4, 'unwrap', 3), wrap(4, KEK), tokenFrom(9, 'unwrap', KEK)],
    true,
  ],
  'under another key': [[session(3), wrap(2, 3), tokenFrom(9, 'unwrap', KEK)], false],
  'before the wrap': [[tokenFrom(9, 'unwrap', KEK), wrap(2, KEK)], false],
}

for (const [name, [steps, isPossible]] of Object.entries(ORIGINS))
  test(`a token key ${isPossible ? 'may be' : 'is not'} a disclosed session key if it was unwrapped ${name}`, async (t) => {
    const script = [session(2), read(2), ...steps]
    const logs = logsOf([generate(KEK, 'kek'), ...script])
    const { custody } = right(await keyHistoryIn(logs, 'token', {}))
    const { findings } = evaluateFacts(right(await factsIn(logs)))
    t.deepEqual(
      [
        custody?.unknown.some((text) => /0x0+2, which user1 read in the clear/.test(text)),
        findings.some(({ message }) => /key token .* may have the value of a session key that was read/.test(message)),
        (await summaryOf(script)).lines.map(lineOf).includes('export: read in the clear 2'),
      ],
      [isPossible, isPossible, isPossible],
    )
  })

test('an unreadable log may have the wrap of a token key, so the export of an unwrapped key is listed', async (t) => {
  const { lines } = await summaryOf([sessionFrom(2, 'unwrap', KEK), read(2)], SECOND)
  t.deepEqual(lines.map(lineOf), ['1× unwrapped under 1 "kek"', 'export: read in the clear 2'])
})

test('a wrapping key has a count of the session keys that it wrapped, and a line for each token key', async (t) => {
  const script = [session(2), session(3), generate(4, 'pay'), wrap(2, KEK), wrap(3, KEK), wrap(4, KEK), wrap(2, 3)]
  t.like((await summaryOf(script)).secondLines, [
    { kind: 'session', key: '0x0000000000000001', count: 2, atMicros: timeOf(4), lastMicros: timeOf(5) },
    { kind: 'export', key: '0x0000000000000001', count: 1 },
    { kind: 'session', key: 'session keys', count: 1 },
  ])
})

test("a wrapping key's history counts the session keys, and keeps the token keys", async (t) => {
  const dataKeys = [2, 3, 4].flatMap((handle) => [session(handle), wrap(handle, KEK)])
  const logs = logsOf([generate(KEK, 'kek'), ...dataKeys, wrap(4, KEK), generate(5, 'pay'), wrap(5, KEK), wrap(KEK, 5)])
  const history = right(await keyHistoryIn(logs, 'kek', { withUncounted: true }))
  for (const { lines, totals, dependants } of [history, right(await hsmKeyHistoryIn(logs, 'kek'))]) {
    t.deepEqual(lines.map(lineOf), [
      'change: generated 1',
      '4× wrapped another key a session key',
      'export: wrapped another key 1',
      'export: exported 1',
    ])
    t.like(totals, [{ kind: 'session', count: 4 }])
    t.deepEqual(
      dependants.map(({ name }) => name),
      ['0x0000000000000005 "pay"', '3 session keys'],
    )
  }
  const { lines, dependants } = right(await keyHistoryIn(logs, 'kek', { isWhole: true }))
  t.deepEqual([lines.length, dependants.length], [7, 4])
  t.deepEqual(history.uncounted, { lines, dependants })
})

test('the counts of each user and period are those of what was done, and the whole histories have each action', async (t) => {
  const sessions = { user1: 1, bob: 2 }
  const script: Step[] = [
    generate(KEK, 'kek'),
    replicate(KEK, 'kek'),
    ...onBoth('UserCreated', user('bob')),
    ...onBoth('LoginSucceeded', { ...user('bob'), session: sessions.bob }),
  ]
  const done: Array<Readonly<{ by: string; what: string; atMicros: number }>> = []
  for (let handle = 2; handle < 80; handle += 1) {
    const by = handle % 3 === 0 ? 'bob' : 'user1'
    const act = (what: string, type: string, more = {}): void => {
      done.push({ by, what, atMicros: timeOf(script.length) })
      script.push(hsm(type, { handle, session: sessions[by], ...more }, handle % 2 === 0 ? FIRST : SECOND))
    }
    act('generated', 'SessionKeyGenerated')
    for (let wraps = handle % 4; wraps > 0; wraps -= 1) act('exported', 'KeyWrapped', { through: KEK, aesWrap: true })
    if (handle % 5 > 0) act('deleted', 'SessionKeyDestroyed')
    if (handle === 30) script.push(USES_LOST)
  }
  const logs = logsOf(script)
  for (const from of [0, 7, 8, 50].map(timeOf))
    for (const to of [131, 132, 999].map(timeOf))
      for (const by of Object.keys(sessions)) {
        const own = done.filter((each) => each.by === by && from <= each.atMicros && each.atMicros < to)
        const { totals, lines, gaps } = right(await userHistoryIn(logs, by, { from, to }))
        const counts = totals.filter(({ kind }) => kind === 'session')
        t.deepEqual(
          counts
            .map(({ what, count, firstMicros, lastMicros }) => [what, count, firstMicros, lastMicros])
            .sort((a, b) => String(a).localeCompare(String(b))),
          ['deleted', 'exported', 'generated'].map((what) => {
            const times = own.flatMap((each) => (each.what === what ? each.atMicros : []))
            return [what, times.length, times[0], times.at(-1)]
          }),
        )
        const minuteOf = (micros: number): number => Math.floor(micros / 60e6)
        t.deepEqual(
          lines.flatMap(({ kind, what, atMicros }) => (kind === 'session' ? `${what} ${minuteOf(atMicros)}` : [])),
          [...new Set(own.map(({ what, atMicros }) => `${what} ${minuteOf(atMicros)}`))],
        )
        t.is(gaps.length, 1)
        const whole = right(await userHistoryIn(logs, by, { from, to, isWhole: true })).lines
        const listed = whole.filter(({ keyNames }) => keyNames?.id === 'session keys')
        t.deepEqual(
          listed.map(({ what, atMicros }) => ({ by, what, atMicros })),
          own,
        )
        for (const { what, reference } of counts)
          t.is(reference, listed.findLast((each) => each.what === what)?.reference ?? '')
      }
  const verbsOf = async (name: string, isWhole = false) =>
    right(await keyHistoryIn(logs, name, { isWhole })).lines.map(({ what }) => what)
  t.deepEqual(await verbsOf('6'), ['generated', 'exported', 'exported', 'deleted'])
  t.is((await verbsOf('kek', true)).length, 1 + done.filter(({ what }) => what === 'exported').length)
})

test('an imported key is not accused because data keys were wrapped under its unwrapping key', async (t) => {
  const isAccused = async (script: Script): Promise<boolean> => {
    const logs = logsOf([
      generate(KEK, 'kek'),
      generate(3, 'other'),
      session(2),
      ...script,
      tokenFrom(9, 'unwrap', KEK),
    ])
    return evaluateFacts(right(await factsIn(logs))).findings.some(({ message }) =>
      /key token .* may have the value/.test(message),
    )
  }
  t.deepEqual([await isAccused([wrap(2, KEK)]), await isAccused([wrap(2, KEK), wrap(2, 3)])], [false, true])
})
