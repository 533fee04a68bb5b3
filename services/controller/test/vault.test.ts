import { createHash } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { BackupId } from '@hsmlab/domain'
import { failing, IO_ERROR, withEachFailure } from '@hsmlab/event-store/testing'
import type { Disk, StoreFailure } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { openVault } from '../src/vault.ts'
import { right } from './lab.ts'

const primitives = { startHash: () => createHash('sha256') }

const backupOf = (letter: string, size: number) => {
  const bytes = new Uint8Array(size).fill(letter.charCodeAt(0))
  return {
    backupId: `backup-${letter.repeat(11)}` as BackupId,
    bytes,
    size,
    digest: toBase64(primitives.startHash().update(bytes).digest()),
  }
}

const [SMALL, OTHER] = [backupOf('a', 10), backupOf('b', 10)]
/** The vault stores it in two pieces. */
const LARGE = backupOf('c', 300_000)
const ALL = { has: () => true }

const open = async (disk: Disk) => right(await openVault(disk, primitives, ALL))

const diskWithBackups = async (): Promise<Disk> => {
  const disk = memoryDisk()
  const vault = await open(disk)
  for (const { backupId, bytes } of [SMALL, OTHER]) right(await vault.put(backupId, bytes))
  await vault.close()
  return disk
}

test('a backup does not count as stored if any of its pieces was not written, and the next attempt stores it', async (t) => {
  for (const position of [0, 1]) {
    let batches = 0
    const vault = await open(
      failing(memoryDisk(), (call) => (call === 'batch' && batches++ === position ? IO_ERROR : undefined)),
    )
    t.deepEqual(await vault.put(LARGE.backupId, LARGE.bytes), E.left(IO_ERROR))
    right(await vault.put(LARGE.backupId, LARGE.bytes))
    t.deepEqual(await vault.verify([LARGE]), E.right([]))
  }
})

test('a vault opens its store again after a failure, and fails while it cannot', async (t) => {
  const calls: string[] = []
  let failure: StoreFailure | undefined
  const vault = await open(failing(await diskWithBackups(), (call) => (calls.push(call), failure)))
  ;[failure, calls.length] = [IO_ERROR, 0]
  t.deepEqual([await vault.get(SMALL), await vault.get(SMALL)], [E.left(IO_ERROR), E.left(IO_ERROR)])
  t.deepEqual(calls, ['iterate', 'close', 'open'])
  failure = undefined
  t.deepEqual(await vault.get(SMALL), E.right(SMALL.bytes))
})

test('a verification lists missing backups and those with other bytes of the same size', async (t) => {
  const vault = await open(await diskWithBackups())
  right(await vault.put(OTHER.backupId, SMALL.bytes))
  t.deepEqual(await vault.verify([SMALL, OTHER, LARGE]), E.right([OTHER.backupId, LARGE.backupId]))
})

test('a verification fails while the store is unavailable, and lists the backups of a damaged store', async (t) => {
  let failure: StoreFailure | undefined
  const vault = await open(failing(await diskWithBackups(), () => failure))
  failure = IO_ERROR
  t.deepEqual(await vault.verify([SMALL]), E.left(IO_ERROR))
  failure = { _tag: 'StoreDamaged' }
  t.deepEqual(await vault.verify([SMALL]), E.right([SMALL.backupId]))
})

test('opening a vault removes only the unwanted backups, and a failure leaves its store unlocked', async (t) => {
  const sweep = (disk: Disk) => openVault(disk, primitives, new Set([SMALL.backupId]))
  for (const { failed, result, disk } of await withEachFailure(diskWithBackups, sweep)) {
    t.deepEqual(result, E.left(IO_ERROR), failed)
    t.deepEqual(await right(await sweep(disk)).verify([SMALL, OTHER]), E.right([OTHER.backupId]), failed)
  }
})
