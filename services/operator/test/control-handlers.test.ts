import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlMethods, EventOf } from '@hsmlab/operator-api'
import { CLUSTER, HSM_A, HSM_B, memoryOperator, sinkOf, ZONE_B } from './support/memory-operator.ts'

const AWAY = { left: { code: 'ServiceAway' } }

test('a call of the region is forwarded with its parameters, and fails while the region is unreachable', async (t) => {
  const { handlers, unreachable } = memoryOperator()
  t.deepEqual(await handlers.volumeSize({ volumeId: 'vol-1' }, sinkOf()), E.right({ bytes: 5 }))
  unreachable.add('region')
  t.like(await handlers.volumeSize({ volumeId: 'vol-1' }, sinkOf()), AWAY)
})

test('an HSM without quorum tokens is distinguished from an unreachable one', async (t) => {
  const { handlers, unreachable } = memoryOperator()
  const [a, b] = [
    { hsmId: HSM_A, tokens: [] },
    { hsmId: HSM_B, tokens: [] },
  ]
  t.deepEqual(await handlers.quorumTokens({}, sinkOf()), E.right({ hsms: [a, b] }))
  unreachable.add('hsm-node-us-east-1b')
  t.deepEqual(await handlers.quorumTokens({}, sinkOf()), E.right({ hsms: [a], unreachable: [ZONE_B] }))
})

test('the check of the ready-made logins fails while the controller is unreachable', async (t) => {
  const { handlers, unreachable } = memoryOperator()
  const clusters = [{ clusterId: CLUSTER, logins: [{ username: 'admin', state: 'holds' as const }] }]
  t.deepEqual(await handlers.readyMadeLogins({}, sinkOf()), E.right({ clusters }))
  unreachable.add('controller')
  t.like(await handlers.readyMadeLogins({}, sinkOf()), AWAY)
})

test('the logs of unreachable services are listed as away', async (t) => {
  const { handlers, unreachable } = memoryOperator()
  unreachable.add('region').add('hsm-node-us-east-1b')
  const listed = await handlers.logs({ all: true }, sinkOf())
  t.deepEqual(E.isRight(listed) && listed.right.logs.map(({ log, is = 'live' }) => `${log} ${is}`), [
    'controller live',
    'kms away',
    'key-uses live',
    'key-uses-2 live',
    `${HSM_A} live`,
    'us-east-1b away',
  ])
})

test('the records of a log are streamed in order from the service that owns it', async (t) => {
  const { handlers } = memoryOperator()
  const events: Array<EventOf<ControlMethods['streamLog']>> = []
  t.deepEqual(await handlers.streamLog({ log: HSM_B, from: 0, to: 2 }, sinkOf(events)), E.right({ length: 2 }))
  t.deepEqual(
    events.map(({ from }) => from),
    [0, 1],
  )
})

test('reading a log that no service owns is refused', async (t) => {
  const { handlers } = memoryOperator()
  t.like(await handlers.streamLog({ log: 'other', from: 0, to: 1 }, sinkOf()), { left: { code: 'LogUnknown' } })
})

test('refusals and client settings report the proxies that did not respond', async (t) => {
  const { handlers, unreachable } = memoryOperator()
  unreachable.add('client-proxy-2')
  t.deepEqual(await handlers.refusals({}, sinkOf()), E.right({ refusals: [], silent: ['client-proxy-2'] }))
  t.like(await handlers.refusalCauses({}, sinkOf()), {
    right: { missing: ['The service client-proxy-2 did not answer, so its refusals are unknown.'] },
  })
  t.like(await handlers.clientSettings({}, sinkOf()), { right: { silent: 1 } })
})

test('one restore runs at a time, until its connection ends', async (t) => {
  const { handlers } = memoryOperator()
  let disconnect = (): void => undefined
  t.true(E.isRight(await handlers.lockRestore({}, { ...sinkOf(), onGone: (run) => (disconnect = run) })))
  t.like(await handlers.lockRestore({}, sinkOf()), { left: { code: 'RestoreRunning' } })
  disconnect()
  t.true(E.isRight(await handlers.lockRestore({}, sinkOf())))
})
