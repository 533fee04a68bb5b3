import test from 'ava'
import type { Disk, StoreOperation } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { HEAD_KEY, recordKey } from '../src/layout.ts'
import { inspectLog } from '../src/open-event-store.ts'
import { rollBackStore } from '../src/roll-back.ts'
import { env, left, open, primitives, reopen, right, textOf } from './fixture.ts'
import { cellOf, diskWith, editStore, OWNER, removeRecords, storedValue } from './stored-logs.ts'

const put = (key: Uint8Array, value: Uint8Array): StoreOperation => ({ type: 'put', key, value })
const recordOf = async (history: string) => storedValue(await diskWith(history), recordKey(history.length - 1))

/** Each edit of the log `abc`, the first position that cannot be trusted afterwards, and its defect. */
const EDITS: ReadonlyArray<readonly [string, (disk: Disk) => Promise<void>, number, string]> = [
  ['has lost its head', (disk) => editStore(disk, { type: 'del', key: HEAD_KEY }), 0, 'head'],
  ['has lost its last record', (disk) => removeRecords(disk, 2), 2, 'gap'],
  [
    'has a record beyond its head',
    async (disk) => editStore(disk, put(recordKey(3), await recordOf('abcd'))),
    3,
    'head',
  ],
  [
    'ends with a record of another history',
    async (disk) => editStore(disk, put(recordKey(2), await recordOf('abx'))),
    3,
    'head',
  ],
  [
    'has a record under a longer key',
    async (disk) => editStore(disk, put(Uint8Array.of(...recordKey(1), 0), await recordOf('abc'))),
    2,
    'malformed',
  ],
  [
    'has a cut-off last record',
    async (disk) => editStore(disk, put(recordKey(2), (await recordOf('abc')).subarray(0, -1))),
    2,
    'mac',
  ],
]

for (const [damage, edit, position, what] of EDITS) {
  test(`a log that ${damage} is refused, and replays no record from that position on`, async (t) => {
    const disk = await diskWith('abc')
    await edit(disk)
    const replayed: number[] = []
    const replay = { fromSnapshot: () => false, record: (at: number) => void replayed.push(at) }
    t.deepEqual(left(await open(disk, { replay })), { _tag: 'LogDamaged', position, what })
    t.deepEqual(replayed, [0, 1, 2].slice(0, position))
  })
}

test('an empty store without a head file becomes a log only on request', async (t) => {
  const disk = memoryDisk()
  right(await right(await disk.open(true)).close())
  t.deepEqual(left(await open(disk)), { _tag: 'StoreMissing' })
})

test('a head with an invalid seal is damage, unless the first record shows that the log has another owner', async (t) => {
  const disk = await diskWith('a')
  const head = await storedValue(disk, HEAD_KEY)
  for (const altered of [head.with(0, ~head[0]!), head.with(head.length - 1, 0x78), head.with(head.length - 1, 0xff)]) {
    await editStore(disk, put(HEAD_KEY, altered))
    t.deepEqual(left(await open(disk)), { _tag: 'LogDamaged', position: 0, what: 'head' })
  }
})

test('a read of a record that was copied to another position fails', async (t) => {
  const disk = await diskWith('abc', { 3: 'abc' })
  await editStore(disk, put(recordKey(1), await recordOf('a')))
  const read = (await reopen(disk)).read(1, 2, () => true)
  t.deepEqual(left(await read), { _tag: 'LogDamaged', position: 1, what: 'chain' })
})

test('an inspection of a rolled-back log fails, and replays the remaining records only on request', async (t) => {
  const disk = await diskWith('abc')
  right(await rollBackStore(disk, env, OWNER, 1))
  for (const replaysRolledBack of [true, false]) {
    let replayed = ''
    const replay = {
      fromSnapshot: () => false,
      record: (_: number, each: Uint8Array) => void (replayed += textOf(each)),
    }
    const inspected = await inspectLog({ disk, primitives }, { ...OWNER, replay, replaysRolledBack })
    t.deepEqual(left(inspected), { _tag: 'LogRolledBack', remembered: 3, found: 2 })
    t.is(replayed, replaysRolledBack ? 'ab' : '')
  }
})

test('a rolled-back store equals an older copy, and opens with the head file of that time', async (t) => {
  for (const remaining of ['ab', '']) {
    const disk = await diskWith('abc')
    right(await rollBackStore(disk, env, OWNER, 3 - remaining.length))
    right(await disk.nvram.write(await cellOf(await diskWith(remaining))))
    t.is((await reopen(disk)).durableHead().revision, remaining.length)
  }
})
