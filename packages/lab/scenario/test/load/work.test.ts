import test from 'ava'
import { codeOfError } from '../../src/load/connection.ts'
import { ledger } from '../../src/load/ledger.ts'
import type { LoadTarget } from '../../src/load/target.ts'
import { type Thread, threadLabels, workIn } from '../../src/load/work.ts'
import { CallFailed } from '../../src/program/program.ts'

const LOST = 'CKR_DEVICE_ERROR'

/** When a change loses its HSM. */
type Loss = 'before its effect' | 'after its effect' | undefined

/** A thread on a token whose changes have these fates in turn. Each attempt prepares its work again, as after a reconnect. */
const threadOn = (kind: Parameters<typeof workIn>[0], losses: Loss[], keep = 0) => {
  const [labels, target] = [threadLabels('t'), { ledger: ledger() } as LoadTarget]
  const keys = new Map<number, string>()
  let handles = 0
  const change = <A>(effect: () => A): A => {
    const loss = losses.shift()
    const result = loss === 'before its effect' ? undefined : effect()
    if (loss !== undefined) throw new CallFailed('C_GenerateKey', LOST)
    return result as A
  }
  const generate = async (): Promise<number> => change(() => (keys.set((handles += 1), labels.creating ?? ''), handles))
  const program = {
    generateAes: generate,
    done: async (name: string, _session: number, key: number) =>
      name === 'C_GenerateKey' ? generate() : change(() => keys.delete(key)),
    find: async (_session: number, { CKA_LABEL }: Readonly<{ CKA_LABEL: Uint8Array }>) =>
      [...keys].flatMap(([key, label]) => (label === Buffer.from(CKA_LABEL).toString() ? key : [])),
  } as unknown as Thread['program']
  const thread: Thread = { program, session: 1, labels, key: undefined, keep }
  const attempt = (): Promise<string | undefined> =>
    workIn(kind, thread, target)
      .then((work) => work?.(false))
      .catch(codeOfError)
  return {
    attempt,
    keys,
    labels: () => [...keys.values()],
    states: () => Object.fromEntries(target.ledger.facts().keys),
  }
}

for (const kind of ['generate-keys', 'find'] as const) {
  test(`${kind} does not repeat a creation that has taken effect`, async (t) => {
    const { attempt, labels, states } = threadOn(kind, ['after its effect'])
    t.deepEqual([await attempt(), await attempt()], [LOST, 'CKR_OK'])
    t.deepEqual([labels(), states()], [['t.1'], { 't.1': 'unsure' }])
  })

  test(`${kind} repeats a lost creation under a new label`, async (t) => {
    const { attempt, labels, states } = threadOn(kind, ['before its effect'])
    t.deepEqual([await attempt(), await attempt()], [LOST, 'CKR_OK'])
    t.deepEqual([labels(), states()], [['t.2'], { 't.1': 'unsure', 't.2': 'made' }])
  })
}

for (const [loss, state] of [
  ['before its effect', 'deleted'],
  ['after its effect', 'unsure'],
] as const) {
  test(`a deletion that is lost ${loss} is finished without another key`, async (t) => {
    const { attempt, labels, states } = threadOn('create-and-delete-keys', [undefined, loss])
    t.deepEqual([await attempt(), await attempt()], [LOST, 'CKR_OK'])
    t.deepEqual([labels(), states()], [[], { 't.1': state }])
  })
}

test('a thread does not replace its lost key', async (t) => {
  const { attempt, keys, states } = threadOn('find', [])
  await attempt()
  keys.clear()
  t.is(await attempt(), 'CKR_KEY_HANDLE_INVALID')
  t.deepEqual(states(), { 't.1': 'made' })
})

test('a thread that keeps a key deletes its oldest one, and leaves a missing one to P1', async (t) => {
  const { attempt, keys, states } = threadOn('create-and-delete-keys', [], 1)
  t.deepEqual([await attempt(), await attempt()], ['CKR_OK', 'CKR_OK'])
  keys.clear()
  t.deepEqual([await attempt(), await attempt()], ['CKR_KEY_HANDLE_INVALID', 'CKR_KEY_HANDLE_INVALID'])
  t.deepEqual(states(), { 't.1': 'deleted', 't.2': 'made', 't.3': 'made' })
})
