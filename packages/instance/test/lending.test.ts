import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readResetRecord } from '@hsmlab/adapter-node/local'
import { lendInParallel } from '../src/lending/lend-in-parallel.ts'
import { lendInTurn } from '../src/lending/lend-in-turn.ts'
import { surroundingRun } from '../src/private/borrow.ts'
import type { Host, PrivateOptions } from '../src/private/host.ts'
import type { OwnOptions } from '../src/private/own-options.ts'
import { type Lend, serveLoans } from '../src/private/serve-loans.ts'
import { restore } from '../src/saved-state/restore.ts'
import { countKeys, createKmsKey, start, withFixtures } from './support/embedded.ts'
import { folderWith } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const OPTIONS = { environment: {} } as PrivateOptions

/** A host that stands for a child process, and notes the options of its starts. */
const hostOn = (t: ExecutionContext, dataDirectory: string, starts: PrivateOptions[] = []): Host => {
  const host: Partial<Host> = {
    folder: folderWith(t),
    dataDirectory,
    instance: () => ({ dataDirectory, variables: [] }),
    start: async (options) => {
      starts.push(options)
      return E.right({})
    },
    close: async () => undefined,
  }
  return host as Host
}

const borrow = (lend: Lend, suite: number, options: OwnOptions = {}) =>
  lend({ type: 'borrow', suite, options }, () => undefined)

test('suites of a search take turns, and the instance is reset before a loan and not after it', async (t) => {
  const root = folderWith(t)
  const running = right(await start(t, root, { allowReset: true, isTemporary: true }))
  const { lend } = lendInTurn(hostOn(t, root), OPTIONS)
  const first = right(await borrow(lend, 1))
  t.like(await borrow(lend, 1), refusedWith('InstanceInUse'))
  t.like(await borrow(lend, 2, { strict: true }), refusedWith('OptionsDiffer'))
  const waiting = borrow(lend, 2)
  await createKmsKey(running)
  t.is(await countKeys(root), 1)
  await first.end()
  const second = right(await waiting)
  await createKmsKey(running)
  await second.end()
  t.is(await countKeys(root), 1)
})

test("only one suite gets a run's instance, and the others start from its state before the loan", async (t) => {
  const [root, further] = [folderWith(t), folderWith(t)]
  const running = right(await start(t, root, { allowReset: true, isTemporary: true, ...withFixtures({ kms: [{}] }) }))
  const starts: PrivateOptions[] = []
  const lend = lendInParallel({
    host: hostOn(t, root),
    options: OPTIONS,
    openHost: () => hostOn(t, further, starts),
    watch: async () => E.right(async () => undefined),
  })
  t.is(right(await borrow(lend, 1, { empty: true })).dataDirectory, further)
  t.is(starts[0]?.stateFile, undefined)
  const own = right(await borrow(lend, 2))
  await createKmsKey(running)
  const other = right(await borrow(lend, 3))
  t.deepEqual([own.dataDirectory, other.dataDirectory], [root, further])
  const options = { file: starts[1]?.stateFile ?? '', dataDirectory: further, isTemporary: true }
  t.true(E.isRight(await restore(options, async () => E.right(undefined))))
  await other.end()
  await own.end()
  t.deepEqual([await countKeys(root), await countKeys(further)], [1, 1])
  t.like(right(await readResetRecord(root))?.resets, { count: 1, furtherInstances: 1 })
})

test('a loan ends when its borrower returns it, or when the run ends', async (t) => {
  let endedLoans = 0
  const loan = {
    dataDirectory: '',
    variables: [],
    call: async () => E.left({ code: 'Answered', message: '' }),
    ended: new Promise<undefined>(() => undefined),
    end: async () => void (endedLoans += 1),
  }
  const server = right(await serveLoans(folderWith(t), async () => E.right(loan)))
  const take = async () =>
    right((await (await surroundingRun(server.variables))?.({}, () => undefined)) ?? E.left('no run'))
  const [first, second] = [await take(), await take()]
  await first.end()
  t.is(endedLoans, 1)
  t.like(await second.call({} as never), refusedWith('Answered'))
  await server.close()
  t.is(endedLoans, 2)
})
