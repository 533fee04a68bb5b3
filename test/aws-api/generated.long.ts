import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { startInstance } from '../support/instance.ts'
import { sendGenerated } from './generated/send-generated.ts'

/** A round calls every operation, which takes several processor seconds. Each run of the long tests has a new seed. */
const ROUNDS = 20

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

test('many generated requests, also for databases, get complete responses and no internal error', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const { failures, missing } = await sendGenerated(instance.ready.endpoint, SEED, ROUNDS, 'all', DATABASES)
  t.deepEqual([...failures, ...missing], [], `seed ${SEED}`)
  await instance.stop()
})
