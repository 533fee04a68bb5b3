import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { latestRefusals, refusalHandlers, type ServiceApis } from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import { joinedRefusals } from '../src/refusals.ts'

const startedAt = (micros: number) => refusalHandlers(latestRefusals(() => micros))

test('the list of refusals names each service whose memory began after the first start of the instance', async (t) => {
  const apis = { region: startedAt(10), proxies: [{ ...startedAt(30), title: 'client-proxy' }] }
  const restartsAfter = async (firstMicros: number) => {
    const chaos = { active: () => [], ended: () => [] }
    const joined = joinedRefusals(virtualClock(), apis as unknown as ServiceApis, chaos, () => firstMicros)
    const listed = await joined.refusals({})
    return E.isLeft(listed) ? listed : listed.right.restarts?.map(({ service, atMicros }) => `${service} ${atMicros}`)
  }
  t.deepEqual(await restartsAfter(5), ['region 10', 'client-proxy 30'])
  t.deepEqual(await restartsAfter(20), ['client-proxy 30'])
  t.is(await restartsAfter(40), undefined)
})
