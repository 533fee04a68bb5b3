import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { testRecovery } from '../../src/run/recovery.ts'

const diagnosing = (change: object) => ({
  diagnose: async () =>
    E.right({
      diagnosis: { causes: [], services: [], natsServers: [], hsms: [], ...change },
    } as unknown as InstanceStatus),
})

/** A client that returns these codes, and then repeats the last one. */
const client = (name: string, ...codes: string[]) => ({
  name,
  probe: async () => ({ code: (codes.length > 1 ? codes.shift() : codes[0]) ?? '' }),
})

const { signal } = new AbortController()

test('a client may fail before it recovers, but may not give a wrong result', async (t) => {
  const probes = [client('late', 'no connection', 'CKR_OK'), client('wrong', 'wrong result', 'CKR_OK')]
  t.like(await testRecovery(diagnosing({}), probes, 60_000, signal), {
    clients: [{ name: 'wrong', code: 'wrong result' }],
    causes: [],
  })
})

test('a dead client, a cause, an unknown state and a silent operator are no recovery', async (t) => {
  const found = async (instance: Parameters<typeof testRecovery>[0], ...probes: Parameters<typeof testRecovery>[1]) => {
    const { clients = [], causes = [] } = (await testRecovery(instance, probes, 0, signal)) ?? {}
    return [...clients.map(({ name }) => name), ...causes]
  }
  t.deepEqual(await found(diagnosing({}), client('well', 'CKR_OK')), [])
  t.deepEqual(await found(diagnosing({}), client('dead', 'CKR_DEVICE_ERROR')), ['dead'])
  t.deepEqual(await found(diagnosing({ causes: [{ summary: 'region is down' }] })), ['region is down'])
  t.deepEqual(await found(diagnosing({ services: [{ name: 'region', state: 'unknown' }] })), ['region is unknown'])
  t.deepEqual(await found({ diagnose: async () => E.left({ code: 'X', message: 'closed' }) }), [
    'the operator does not answer: closed',
  ])
})
