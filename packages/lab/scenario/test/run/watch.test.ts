import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { RunningInstance } from '../../src/ports/instance.ts'
import { changes, watch } from '../../src/run/watch.ts'
import { HSMS, observation } from '../support/evidence.ts'

test('an HSM that fails, recovers, leaves or joins produces one event for each change', (t) => {
  const texts = (before: Parameters<typeof changes>[0], now: Parameters<typeof changes>[1]) =>
    changes(before, now).map(({ text }) => text)
  t.deepEqual(texts(undefined, observation(0)), [])
  t.deepEqual(texts(observation(0), observation(1)), [])
  t.deepEqual(texts(observation(0), observation(1, [1])), [`${HSMS[1]} does not answer`])
  t.deepEqual(texts(observation(0, [1]), observation(1)), [`${HSMS[1]} answers again`])
  const two = { ...observation(1), hsms: observation(1).hsms.slice(0, 2) }
  t.deepEqual(texts(observation(0), two), [`${HSMS[2]} left the cluster`])
  t.deepEqual(texts(two, observation(2)), [`${HSMS[2]} joined in us-east-1c, ACTIVE`])
})

test('the last observation includes an HSM that became ACTIVE just before the run ended', async (t) => {
  let state = 'CREATE_IN_PROGRESS'
  const status = async () => E.right({ pid: 1, clusters: [{ hsms: [{ hsmId: 'hsm-a', state }] }] })
  const end = new AbortController()
  const ignore = (): void => undefined
  const watching = watch({ status } as unknown as RunningInstance, () => 0, ignore, ignore, end.signal)
  state = 'ACTIVE'
  end.abort()
  await watching.done
  t.deepEqual(
    watching.observations().map(({ hsms }) => hsms[0]?.state),
    ['CREATE_IN_PROGRESS', 'ACTIVE'],
  )
})

test('no HSM leaves or joins the cluster because the controller is unreachable', async (t) => {
  const withHsm = (state: string) => ({ clusters: [{ hsms: [{ hsmId: 'hsm-a', state }] }] })
  const statuses = [withHsm('ACTIVE'), { controllerAway: true, clusters: [] }, withHsm('DEGRADED')]
  const end = new AbortController()
  const status = async () => {
    if (statuses.length === 2) end.abort()
    return E.right(statuses.shift())
  }
  const texts: string[] = []
  const instance = { status } as unknown as RunningInstance
  await watch(
    instance,
    () => 0,
    ({ text }) => void texts.push(text),
    () => undefined,
    end.signal,
  ).done
  t.deepEqual(texts, ['hsm-a is DEGRADED, no longer ACTIVE'])
})
