import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { loggedEvents } from '../raw-channel.ts'
import { realCluster } from '../real-cluster.ts'
import { right } from './key-steps.ts'

test('an HSM logs refused management commands, but not the search for an unknown key', async (t) => {
  const cluster = await realCluster()
  const { client, settled } = cluster
  const user = client.openApplication('test', { keyAvailabilityCheck: true })
  right(await settled(user.login('crypto-user', 'user1', utf8Bytes('password1'))))
  t.true(E.isLeft(await settled(user.createUser('eve' as Username, 'admin', utf8Bytes('password1')))))
  t.true(E.isLeft(await settled(user.destroyKey(12_345 as KeyHandle))))
  t.true(E.isLeft(await settled(user.quorum.setValue('user', 2))))
  const refusals = (await loggedEvents(cluster, 0)).flatMap((event) =>
    event.type === 'CommandRefused' ? [`${event.opcode} ${event.user?.username} ${event.code}`] : [],
  )
  t.deepEqual(refusals, ['CN_CREATE_CO eve CKR_USER_NOT_LOGGED_IN', 'CN_SET_M_VALUE user1 CKR_USER_NOT_LOGGED_IN'])
  await cluster.close()
})
