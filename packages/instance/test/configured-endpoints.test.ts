import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { configuredEndpoints } from '../src/variables/service-endpoints.ts'

const homeOf = async (t: ExecutionContext): Promise<string> => {
  const home = await mkdtemp(join(tmpdir(), 'hsmlab-endpoints-'))
  t.teardown(() => rm(home, { recursive: true }))
  await mkdir(join(home, '.aws'))
  return home
}

test("a shell's endpoints are those of its variables, its config file and the default config file", async (t) => {
  const home = await homeOf(t)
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

test('an endpoint has its source, and the profiles that use it if none of them is selected', async (t) => {
  const HOME = await homeOf(t)
  const file = join(HOME, '.aws/config')
  const lines = [
    '[default]\nendpoint_url = a',
    '[profile "work"]\nservices = team # shared\nendpoint_url = b',
    '[services team]\ns3 =\n  endpoint_url = c',
  ]
  await writeFile(file, lines.join('\n'))
  const found = (variables: Record<string, string>) =>
    Object.fromEntries(
      configuredEndpoints({ HOME, ...variables }).map((each) => [each.source, each.unselectedProfiles]),
    )
  const expected = (profiles?: string[]) => ({
    [`[default] in ${file}`]: undefined,
    [`[profile "work"] in ${file}`]: profiles,
    [`[services team] in ${file}`]: profiles,
  })
  t.deepEqual(found({ AWS_ENDPOINT_URL: 'd' }), { AWS_ENDPOINT_URL: undefined, ...expected(['work']) })
  for (const name of ['AWS_PROFILE', 'AWS_DEFAULT_PROFILE']) t.deepEqual(found({ [name]: 'work' }), expected())
})
