import test from 'ava'
import { busContract } from '@hsmlab/ports/contract'
import { type NatsServer, startNatsServer } from '../src/testing/index.ts'
import { openBus, withNats } from './support/real-server.ts'

/** The first test starts the server that all tests share. */
let started: Promise<NatsServer> | undefined
test.after.always(async () => (await started)?.stop())

busContract(
  (title, body) =>
    test(
      title,
      withNats((t, binary) => {
        started ??= startNatsServer({ binary })
        return body(t)
      }),
    ),
  async () => {
    const server = await started!
    const [near, far] = await Promise.all([openBus(server), openBus(server)])
    return {
      near,
      far,
      settle: async () => {
        await near.flush()
        await far.flush()
        await near.flush()
      },
      pass: () => Promise.resolve(),
      close: async () => {
        await Promise.all([near.close(), far.close()])
      },
    }
  },
)
