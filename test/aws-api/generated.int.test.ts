import test from 'ava'
import { awsModels } from '@hsmlab/instance'
import { makeHome, up } from '../support/instance.ts'
import { sendGenerated } from './generated/send-generated.ts'

test('valid calls get complete responses, and no request generated from the API models gets an internal error', async (t) => {
  const home = await makeHome(t)
  const instance = await up(t, home)
  const { failures, missing, succeeded } = await sendGenerated(instance.ready.endpoint, 1, 8, 'first valid calls')
  t.deepEqual(failures, [])
  t.deepEqual([...missing], [])
  t.deepEqual(
    (await awsModels()).filter(({ serviceId }) => ![...succeeded].some((call) => call.startsWith(serviceId))),
    [],
  )
  t.true(succeeded.size > 180, `${succeeded.size} operations have succeeded`)
  await instance.stop()
  // The logs must be readable after a restart, with everything that was accepted.
  await t.notThrowsAsync(up(t, home))
})
