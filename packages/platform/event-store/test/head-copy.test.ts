import test from 'ava'
import { memoryDisk } from '@hsmlab/ports/memory'
import { HEAD_KEY } from '../src/layout.ts'
import { claimedHead } from '../src/mark.ts'
import { append, create, left, open, reopen, right } from './fixture.ts'
import { cellOf, diskWith, removeRecords, storedValue, withCopy } from './stored-logs.ts'

for (const [relation, remembered, opens] of [
  ['is current', 'abc', true],
  ['is behind', 'a', true],
  ['is of the empty log', '', true],
  ['is one record ahead', 'abcd', false],
  ['has another history of the same length', 'abx', false],
  ['has another, shorter history', 'ax', false],
] as const) {
  test(`a log ${opens ? 'opens' : 'is refused'} if the copy of its head file ${relation}`, async (t) => {
    const disk = withCopy(await diskWith('abc'), await cellOf(await diskWith(remembered)))
    const older = { _tag: 'LogRolledBack', remembered: remembered.length, found: 3, isOlderCopy: true }
    t.deepEqual(left(await open(disk)), opens ? 'no failure' : older)
  })
}

test('a copy is ignored if it is damaged or of another log, and when the log is created', async (t) => {
  const foreign = memoryDisk()
  await append(await create(foreign, { identity: 'hsm-two' }), 'x', 'y')
  const ahead = await cellOf(await diskWith('ab'))
  for (const copy of [ahead.with(0, ~ahead[0]!), await cellOf(foreign)])
    t.is(left(await open(withCopy(await diskWith('a'), copy))), 'no failure')
  t.is(left(await open(withCopy(memoryDisk(), ahead), { create: true })), 'no failure')
})

test('a log opens if the record that the copy names is lost before a snapshot', async (t) => {
  const disk = await diskWith('abc', { 2: 'ab' })
  await removeRecords(disk, 0)
  t.is(left(await open(withCopy(disk, await cellOf(await diskWith('a'))))), 'no failure')
})

test('a head file from before the last opening is refused, even if no record was added', async (t) => {
  const disk = await diskWith('a')
  const cell = await cellOf(disk)
  right(await (await reopen(disk)).close())
  right(await disk.nvram.write(cell))
  t.deepEqual(left(await open(disk)), { _tag: 'HeadFileDamaged', what: 'rolled-back' })
})

test('the head in the store cannot serve as the head file', async (t) => {
  const disk = await diskWith('a')
  right(await disk.nvram.write(await storedValue(disk, HEAD_KEY)))
  t.deepEqual(left(await open(disk)), { _tag: 'HeadFileDamaged', what: 'malformed' })
})

test('a head file can be read without its key, unless it is cut off', async (t) => {
  const cell = await cellOf(await diskWith('ab'))
  t.like(claimedHead(cell), { revision: 2, previousRevision: 1, bootCounter: 1, identity: 'hsm-one' })
  t.is(claimedHead(cell.subarray(0, 80)), undefined)
})
