import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { ClusterId, Username } from '@hsmlab/domain'
import { STRICT } from '@hsmlab/ports'
import { applicationsOf } from '../src/socket/client-socket.ts'
import { replicateHandlers } from '../src/socket/replicate-handlers.ts'
import { accept, refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'

const noEvents = { emit: async () => true, onGone: () => undefined }

test('in strict mode, a user is not replicated if the HSM type cannot be read', async (t) => {
  const { client, hsms, settled } = scriptedCluster()
  for (const hsm of hsms) {
    hsm.script = (name) => {
      if (name === 'extractUser') return accept(utf8Bytes('{"user":"AAAA"}'))
      return name === 'hsmInfo' ? refuse('CKR_DEVICE_ERROR') : 'usual'
    }
  }
  const [clusterId, destinationClusterId] = ['cluster-source' as ClusterId, 'cluster-clone' as ClusterId]
  const clusters = [clusterId, destinationClusterId].map((id) => ({
    clusterId: id,
    client,
    keyAvailabilityCheck: true,
  }))
  const applications = applicationsOf(
    { strictness: STRICT, clusters: async () => E.right(clusters) },
    'test',
    () => undefined,
  )

  const request = { clusterId, destinationClusterId, username: 'user1' as Username, role: 'crypto-user' } as const
  const result = await settled(replicateHandlers(applications).replicateUser(request, noEvents))

  t.like(result, { left: { code: 'CKR_DEVICE_ERROR' } })
  const names = hsms.flatMap(({ asked }) => asked.map(({ name }) => name))
  t.true(names.includes('hsmInfo'))
  t.false(names.includes('adoptUser'))
  await settled(client.close())
})
