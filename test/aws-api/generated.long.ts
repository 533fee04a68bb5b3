import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { sendGenerated } from './generated/send-generated.ts'

/** Valid values that let the generated requests create databases. */
const DATABASES = {
  allocatedstorage: [20],
  clusteridentifier: ['one', 'two'],
  clustertype: ['single-node'],
  dbinstanceclass: ['db.t4g.micro'],
  dbinstanceidentifier: ['one', 'two'],
  engine: ['postgres'],
  masterusername: ['owner'],
  masteruserpassword: ['Pass-word-1'],
  nodetype: ['ra3.large'],
}

test('many requests generated from a random seed, also for databases, get complete responses and no internal error', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const seed = Date.now()
  const { failures, missing } = await sendGenerated(instance.ready.endpoint, seed, 100, 'all', DATABASES)
  t.deepEqual([...failures, ...missing], [], `seed ${seed}`)
  await instance.stop()
})
