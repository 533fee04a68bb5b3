import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { openEventStore } from '@hsmlab/event-store'
import { realCluster } from '@hsmlab/hsm-node/testing'
import { auditSinkFold } from '../src/sink-fold.ts'
import { LOG_MAC_KEY, sinkOf } from './sink-of.ts'

test('a start replays less than a megabyte, also of a few large records that several runs wrote', async (t) => {
  const cluster = await realCluster()
  let opened = await sinkOf(cluster)
  const { disk } = opened
  let covered = 0
  for (let run = 0; run < 3; run++) {
    for (let login = 0; login < 120; login++) await cluster.settled((await cluster.loggedIn()).close())
    await cluster.clock.advance(1000)
    await opened.close()
    const fold = auditSinkFold()
    const owner = { create: false, macKey: LOG_MAC_KEY, identity: 'audit-sink', replay: fold.replay }
    const store = await openEventStore({ disk, primitives: cluster.engine }, owner)
    if (E.isLeft(store)) return t.fail(store.left._tag)
    t.true(store.right.durableHead().revision < 1000)
    t.true(fold.replayedBytes() < 1_000_000)
    t.true(E.isRight(await store.right.close()))
    covered = fold.covered()
    opened = await sinkOf(cluster, disk, { create: false })
  }
  t.not(covered, 0)
  await opened.close()
  await cluster.close()
})
