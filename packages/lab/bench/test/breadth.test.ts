import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Caller, callerOf, type Callers } from '../src/breadth-callers.ts'
import { type BreadthCase, CALLER_NAMES } from '../src/breadth-cases.ts'
import { measureBreadth } from '../src/measure-breadth.ts'
import { startLineProgram } from '../src/run-tool.ts'

/** Answers the calls for AES-GCM in this order, and repeats the last answer. A string is a failure. */
const answering =
  (...answers: Array<number | string>): Caller =>
  async (operation) => {
    const answer = operation === 'aes-gcm' && answers.length > 1 ? answers.shift()! : answers.at(-1)!
    return typeof answer === 'string' ? E.left(answer) : E.right(answer)
  }

const measure = (given: Partial<Callers>, clients: BreadthCase[2]) => {
  const missing = Object.fromEntries(Object.keys(CALLER_NAMES).map((name) => [name, answering('missing')])) as Callers
  return measureBreadth({ ...missing, ...given }, [['aes-gcm', 32, clients]], { rounds: 3, millis: 1 }, () => undefined)
}

const ROW = { operation: 'aes-gcm', size: 32 } as const

test('the worst ratio comes first, and a client that fails has its reason and no figure', async (t) => {
  const callers = { softHsm: answering(10), ownModule: answering(5), p11Kit: answering(30) }
  const baseline = { baseline: 'softHsm', baselineMicros: 10 } as const
  t.deepEqual(await measure(callers, ['java', 'ownModule', 'p11Kit']), [
    { ...ROW, client: 'p11Kit', micros: 30, ...baseline, costRatio: 3 },
    { ...ROW, client: 'ownModule', micros: 5, ...baseline, costRatio: 0.5 },
    { ...ROW, client: 'java', notMeasured: 'missing' },
  ])
})

test('a figure leaves out the warm-up, and survives one failed turn', async (t) => {
  const [row] = await measure({ softHsm: answering(10), java: answering(1, 30, 'lost', 20, 40) }, ['java'])
  t.like(row, { micros: 30, costRatio: 3 })
})

test('a row names the next baseline if the first one lacks the mechanism', async (t) => {
  const [row] = await measure({ softHsmInProcess: answering(2), java: answering(8) }, ['java'])
  t.like(row, { baseline: 'softHsmInProcess', costRatio: 4 })
})

test('a row without a baseline keeps its own time, and has no ratio', async (t) => {
  t.deepEqual(await measure({ java: answering(8) }, ['java']), [
    { ...ROW, client: 'java', micros: 8, notMeasured: 'no baseline from SoftHSM2 in process: missing' },
  ])
})

test('a load generator that is missing, exits, fails or prints a zero gives a reason', async (t) => {
  const cases = [
    ['/nonexistent', '', 'generator cannot start: spawn /nonexistent ENOENT'],
    ['sh', 'echo "no\ntoken" >&2', 'generator has exited. no token'],
    ['sh', `echo '{"error":112}'`, 'CKR_MECHANISM_INVALID'],
    ['sh', `echo '{"micros":0}'`, 'the load generator printed {"micros":0}'],
  ] as const
  for (const [file, script, reason] of cases) {
    const program = startLineProgram('generator', file, ['-c', script])
    t.deepEqual(await callerOf(program)('hmac', 32, 1), E.left(reason))
    await program.stop()
  }
})

test('a load generator that does not answer is killed', async (t) => {
  const { ask } = startLineProgram('generator', 'sleep', ['60'])
  await t.throwsAsync(ask('hmac 32 1', 10), { message: 'generator did not answer within 0.01 s' })
})
