import { createHash } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { AvailabilityZone, BackupId, HsmId } from '@hsmlab/domain'
import { BACKUP_SIZE_MAX } from '@hsmlab/protocol'
import { takeBackup } from '../src/backups.ts'

const BACKUP = Uint8Array.of(1, 2, 3, 4, 5)
const sha256 = (bytes: Uint8Array): Uint8Array => createHash('sha256').update(bytes).digest()

/** Takes a backup from an HSM node that announces `BACKUP`, and delivers `delivered` in chunks of two bytes, or stops answering. */
const transfer = async (delivered: Uint8Array | undefined, size = BACKUP.length) => {
  const stored: Uint8Array[] = []
  const ask = async (_zone: string, method: string, { offset = 0 }) =>
    method === 'takeBackup'
      ? E.right({ size, digest: toBase64(sha256(BACKUP)), position: 7 })
      : delivered === undefined
        ? E.left({ _tag: 'HsmNodeUnreachable' })
        : E.right({ bytes: toBase64(delivered.subarray(offset, offset + 2)) })
  const put = async (_id: BackupId, bytes: Uint8Array) => E.right(void stored.push(bytes))
  const result = await takeBackup(
    { engine: { startHash: () => createHash('sha256') }, hsmNodes: { ask }, vault: { put } } as never,
    { hsmId: 'hsm-aaaaaaaaaaa' as HsmId, zone: 'us-east-1a' as AvailabilityZone },
    'backup-aaaaaaaaaaa' as BackupId,
  )
  return [E.isLeft(result) ? result.left._tag : 'taken', stored]
}

test('a backup that arrives intact is stored', async (t) => {
  t.deepEqual(await transfer(BACKUP), ['taken', [BACKUP]])
})

test('a backup with a changed, missing or extra byte is not stored', async (t) => {
  const changed = [...BACKUP.keys()].map((at) => BACKUP.with(at, 0))
  for (const delivered of [...changed, BACKUP.slice(0, -1), Uint8Array.of(...BACKUP, 6)]) {
    t.deepEqual(await transfer(delivered), ['BackupTransferFailed', []])
  }
})

test('a backup is not stored if its HSM node stops answering, or announces an impossible size', async (t) => {
  t.deepEqual(await transfer(undefined), ['HsmNodeUnreachable', []])
  for (const size of [-1, 1.5, BACKUP_SIZE_MAX + 1])
    t.deepEqual(await transfer(undefined, size), ['BackupTransferFailed', []])
})
