import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Fault, ProgramCall } from '@hsmlab/operator-api'
import { recordInParts } from '../../src/run/record-in-parts.ts'

const ZONE = { fault: 'kill-az', zone: 'us-east-1a' } as Fault
const PROXY = { fault: 'restart-service', service: 'proxy' } as Fault
const DOWN = E.left({ code: 'Unreachable', message: 'The proxy is down.' })

/** A proxy that forgets its recording when it stops. */
const makeProxy = () => {
  const state = { calls: undefined as ProgramCall[] | undefined, isUp: true, starts: 0 }
  const record = async () => {
    const wasUp = state.isUp
    state.starts += 1
    state.calls = wasUp ? [] : undefined
    return async () => (wasUp && state.isUp ? E.right({ calls: state.calls ?? [], dropped: 1 }) : DOWN)
  }
  const call = (name: string) => state.calls?.push({ name } as ProgramCall)
  return { state, record, call }
}

test('the calls before and after a stop of the proxy are kept', async (t) => {
  const proxy = makeProxy()
  const { prepareFor, stop } = await recordInParts(proxy)
  proxy.call('before')
  await prepareFor(PROXY)
  Object.assign(proxy.state, { calls: undefined, isUp: false })
  await prepareFor(ZONE)
  proxy.state.isUp = true
  await prepareFor(ZONE)
  proxy.call('after')
  t.like(await stop(), { right: { calls: [{ name: 'before' }, { name: 'after' }], dropped: 2 } })
})

test('other faults leave the recording in one part, whose failure is reported', async (t) => {
  const proxy = makeProxy()
  const { prepareFor, stop } = await recordInParts(proxy)
  await prepareFor(ZONE)
  await prepareFor({ ...PROXY, service: 'controller' } as Fault)
  t.is(proxy.state.starts, 1)
  proxy.state.isUp = false
  t.deepEqual(await stop(), DOWN)
})
