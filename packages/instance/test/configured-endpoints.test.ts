import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { configuredEndpoints } from '../src/variables/service-endpoints.ts'

test("a shell's endpoints are those of its variables, its config file and the default config file", async (t) => {
  const home = await mkdtemp(join(tmpdir(), 'hsmlab-endpoints-'))
  t.teardown(() => rm(home, { recursive: true }))
  await mkdir(join(home, '.aws'))
  await writeFile(join(home, '.aws/config'), '[default]\nendpoint_url = http://default.test\n')
  await writeFile(
    join(home, 'team'),
    '[services a]\r\nkms =\r\n  endpoint_url=http://team.test\r\n# endpoint_url = http://old.test',
  )
  const found = configuredEndpoints({
    HOME: home,
    AWS_CONFIG_FILE: '~/team',
    AWS_ENDPOINT_URL_KMS: 'http://kms.test',
    AWS_ENDPOINT_URL_SQS: 'http://sqs.test',
    DATABASE_URL: 'http://database.test',
  })
  t.deepEqual(Object.fromEntries(found.map(({ url, isOfAbsentService }) => [url, isOfAbsentService])), {
    'http://kms.test': false,
    'http://sqs.test': true,
    'http://team.test': false,
    'http://default.test': false,
  })
})
