import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { rawChannel } from './raw-channel.ts'
import { realCluster } from './real-cluster.ts'

type WriteResult = E.Either<StoreFailure, void>

/** Each peer starts a round with the first HSM in this time. */
const ROUNDS_MILLIS = 3000
const WRITTEN: WriteResult = E.right(undefined)

/** Each write waits for `gate`, and fails if the gate does. */
const gatedDisk = (gate: () => Promise<WriteResult>): Disk => {
  const disk = memoryDisk()
  const gated = (store: KeyValueStore): KeyValueStore => ({
    ...store,
    batch: (operations) => gate().then((passed) => (E.isLeft(passed) ? passed : store.batch(operations))),
  })
  return { ...disk, open: (create) => disk.open(create).then(E.map(gated)) }
}

/** The first HSM has generated a key, and its write lasts until `endWrite`. */
const withUnwrittenKey = async (t: ExecutionContext) => {
  let gate = Promise.resolve(WRITTEN)
  let endWrite: (result: WriteResult) => void = () => undefined
  const cluster = await realCluster(1, (zone) => (zone === 0 ? gatedDisk(() => gate) : memoryDisk()))
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  gate = new Promise((resolve) => (endWrite = resolve))
  t.teardown(() => {
    endWrite(WRITTEN)
    raw.close()
    return cluster.close()
  })
  // The reply waits for the write too, and these tests are about the peers.
  void raw.json('generateKey', session, raw.aesRequest()).catch(() => undefined)
  const keysOfPeers = async (): Promise<ReadonlyArray<number>> => {
    await cluster.clock.advance(ROUNDS_MILLIS)
    return cluster.hsms.slice(1).map((hsm) => hsm.describe().keys)
  }
  return { endWrite, keysOfPeers }
}

test('peers get a key only after its HSM has written it to the disk', async (t) => {
  const { endWrite, keysOfPeers } = await withUnwrittenKey(t)
  t.deepEqual(await keysOfPeers(), [0, 0])
  endWrite(WRITTEN)
  t.deepEqual(await keysOfPeers(), [1, 1])
})

test('peers never get a key whose write has failed', async (t) => {
  const { endWrite, keysOfPeers } = await withUnwrittenKey(t)
  t.deepEqual(await keysOfPeers(), [0, 0])
  endWrite(E.left({ _tag: 'StoreFull' }))
  t.deepEqual(await keysOfPeers(), [0, 0])
})
