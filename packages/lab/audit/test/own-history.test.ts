import test from 'ava'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import { right } from './support/results.ts'
import {
  ALIAS,
  CALLS_LOST,
  createKey,
  generate,
  hsm,
  kms,
  logsOf,
  record,
  type Script,
  use,
  USES_LOST,
  wrap,
} from './support/script.ts'

const historyOf = async (script: Script, name = 'key') => right(await keyHistoryIn(logsOf(script), name, {}))

test('a key has no gap from before its creation', async (t) => {
  const [keys, losses] = [
    [generate(1, 'key'), createKey(), kms('AliasPointed', ALIAS)],
    [USES_LOST, CALLS_LOST],
  ]
  for (const name of ['key', ALIAS.name]) {
    t.is((await historyOf([...keys, ...losses], name)).gaps.length, 1)
    t.deepEqual((await historyOf([...losses, ...keys], name)).gaps, [])
  }
})

test('a stored copy of a session key has its earlier export, and not its deletion', async (t) => {
  const { lines } = await historyOf([
    generate(3, 'wrapper'),
    hsm('SessionKeyGenerated', { handle: 2 }),
    wrap(2, 3),
    hsm('KeyCreated', { record: record(1, 'key'), origin: { by: 'copy', through: 2, aesWrap: false } }),
    hsm('SessionKeyDestroyed', { handle: 2 }),
  ])
  t.deepEqual(
    lines.map(({ what }) => what),
    ['generated', 'exported', 'copied'],
  )
})

test('two scripts of one interpreter have their own totals', async (t) => {
  const { totals } = await historyOf([
    generate(1, 'key'),
    ...['a.py', 'b.py', 'a.py'].map((script) => use(1, { program: 'python3', script, count: 1 })),
  ])
  t.deepEqual(
    totals.map(({ through, script, count }) => `${through} ${script} ${count}`),
    ['python3 a.py 2', 'python3 b.py 1'],
  )
})
