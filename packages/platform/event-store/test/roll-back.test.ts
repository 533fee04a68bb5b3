import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { rollBackStore } from '../src/roll-back.ts'
import { append, create, env, left, macKey, open, reopen, right, texts } from './fixture.ts'

const OWNER = { macKey, identity: 'hsm-one' }

const diskWithLog = async (): Promise<Disk> => {
  const disk = memoryDisk()
  const log = await create(disk)
  for (const text of ['a', 'b', 'c']) await append(log, text)
  right(await log.close())
  return disk
}

test('a rolled-back store is detected when it is opened', async (t) => {
  const disk = await diskWithLog()
  right(await rollBackStore(disk, env, OWNER, 2))
  t.like(left(await open(disk)), { _tag: 'LogRolledBack' })
})

test('a rollback that cannot read the store reports the failure and changes nothing', async (t) => {
  const disk = await diskWithLog()
  const failure = { _tag: 'StoreUnavailable' } as const
  const unreadable: Disk = {
    ...disk,
    open: async (isNew) => E.right({ ...right(await disk.open(isNew)), iterate: async () => E.left(failure) }),
  }
  t.deepEqual(left(await rollBackStore(unreadable, env, OWNER, 1)), failure)
  t.deepEqual(await texts(await reopen(disk)), ['a', 'b', 'c'])
})
