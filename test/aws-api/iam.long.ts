import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { signedHeaders } from '@hsmlab/adapter-node/aws'
import { startOverNats } from '../support/nats.ts'
import { makeHome } from '../support/instance.ts'
import { file, READER } from './iam-setup.ts'

test('over NATS the controller verifies signatures too', async (t) => {
  const folder = await makeHome(t)
  await writeFile(folder.file('iam.json'), file)
  const instance = await startOverNats(t, '--iam', folder.file('iam.json'))
  if (instance === undefined) return
  t.is(instance.ready.clusters[0]?.state, 'ACTIVE')
  const request = {
    url: instance.ready.endpoint,
    region: 'us-east-1',
    service: 'cloudhsm',
    target: 'BaldrApiService.DescribeClusters',
    body: '{}',
    at: new Date(),
  }
  const statusFor = async (credentials: typeof READER): Promise<number> => {
    const headers = await signedHeaders({ ...request, credentials })
    return (await fetch(request.url, { method: 'POST', headers, body: request.body })).status
  }
  t.is(await statusFor(READER), 200)
  t.is(await statusFor({ ...READER, secretAccessKey: 'another secret' }), 400)
})
