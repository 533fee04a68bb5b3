import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import * as c from 'io-ts'
import {
  failingApi,
  localClient,
  type LocalMethods,
  pickApi,
  remoteApi,
  serveLocal,
  type ServiceApi,
} from '../src/index.ts'
import { connectionPair } from './in-memory-connection.ts'

const METHODS = {
  ping: { params: c.strict({}), result: c.strict({ pong: c.boolean }) },
  double: { params: c.strict({ value: c.number }), result: c.strict({ value: c.number }) },
  follow: { params: c.strict({}), event: c.number, result: c.strict({}) },
} as const

const setUp = () => {
  let onDisconnect = (): void => undefined
  const disconnected = new Promise<void>((resolve) => (onDisconnect = resolve))
  const local: ServiceApi<typeof METHODS> = {
    ping: async () => E.right({ pong: true }),
    double: async ({ value }) => E.right({ value: value * 2 }),
    follow: async (_params, { emit, onGone }) => {
      onGone(onDisconnect)
      await emit(1)
      await disconnected
      return E.right({})
    },
  }
  const remote = remoteApi(METHODS, () => {
    const { near, far, attach } = connectionPair()
    const client = localClient<LocalMethods>(METHODS, near)
    attach(client, serveLocal(METHODS, { handlers: local, ended: () => undefined }, far))
    return client
  })
  return { local, remote, disconnected }
}

test('a remote API returns the same results as the implementation', async (t) => {
  const { local, remote } = setUp()
  t.deepEqual(await remote.ping(), await local.ping())
  t.deepEqual(await remote.double({ value: 2 }), E.right({ value: 4 }))
})

test('a remote stream is cancelled when its receiver disconnects', async (t) => {
  const { remote, disconnected } = setUp()
  let disconnect = (): void => undefined
  const emit = async (): Promise<boolean> => {
    disconnect()
    return false
  }
  const result = await remote.follow({}, { emit, onGone: (run) => void (disconnect = run) })
  await disconnected
  t.like(result, { left: { code: 'ConnectionClosed' } })
})

test('pickApi keeps only the calls of the given table', (t) => {
  t.deepEqual(Object.keys(pickApi({ ping: METHODS.ping }, setUp().local)), ['ping'])
})

test('every call of a failing API returns the given error', async (t) => {
  const error = { code: 'Stopped', message: 'The service is stopped.' }
  t.deepEqual(await failingApi(METHODS, error).double({ value: 1 }), E.left(error))
})
