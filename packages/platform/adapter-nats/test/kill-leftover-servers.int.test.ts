import { join } from 'node:path'
import test from 'ava'
import { isRunning } from '@hsmlab/adapter-node/local'
import * as E from 'fp-ts/lib/Either.js'
import { killLeftoverServers } from '../src/server/index.ts'
import { serverFor, withNats } from './support/real-server.ts'

test(
  'the server of a store is killed, and that of another store is left alone',
  withNats(async (t) => {
    const [left, other] = [await serverFor(t), await serverFor(t)]
    const file = join(left.folder, 'nats.conf')
    t.deepEqual(await killLeftoverServers(file), E.right([left.pid()]))
    t.deepEqual(
      [left, other].map(({ pid }) => isRunning(pid() ?? 0)),
      [false, true],
    )
    t.deepEqual(await killLeftoverServers(file), E.right([]))
  }),
)
