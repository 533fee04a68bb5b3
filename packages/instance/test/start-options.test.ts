import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import { openOperatorVolume, prepareVolumes } from '../src/compose/prepare-volumes.ts'
import type { Instance } from '../src/data-folder/instance-folder.ts'
import { startHere } from '../src/launch/start-here.ts'
import { readCredentials } from '../src/link/credentials.ts'
import { readLogsToMake } from '../src/link/logs-to-make.ts'
import { commonSettings, hostVariables } from '../src/processes/service-variables.ts'
import type { ProcessesOptions } from '../src/processes/start-processes.ts'
import { servicesIn } from '../src/services/index.ts'
import { titleOf } from '../src/services/service.ts'
import { filesIn, folderWith } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

for (const [code, options] of [
  ['NatsNeeded', { joinAt: { host: '127.0.0.1', port: 0 } }],
  ['IamFileUnreadable', { iamFile: 'missing' }],
  ['IamFileMalformed', { iamFile: 'malformed' }],
  ['FixturesUnreadable', { fixturesFile: 'missing' }],
  ['FixturesMalformed', { fixturesFile: 'malformed' }],
  ['SavedStateUnusable', { stateFile: 'malformed' }],
  ['ListenAddressInvalid', { environment: { HSMLAB_LISTEN: 'localhost:0' } }],
  ['OriginInvalid', { environment: { HSMLAB_ALLOW_ORIGIN: 'localhost' } }],
  ['StrictInvalid', { environment: { HSMLAB_STRICT: 'yes' } }],
  ['RegionInvalid', { environment: { HSMLAB_REGION: 'eu-wset-1' } }],
  ['ModeInvalid', { environment: { HSMLAB_MODE: 'FISP' } }],
] as const) {
  test(`a start with an invalid option fails with ${code}, and creates no data`, async (t) => {
    const dataDirectory = folderWith(t, { malformed: '{' })
    const withPaths = Object.entries<unknown>(options).map(
      ([name, value]) => [name, typeof value === 'string' ? join(dataDirectory, value) : value] as const,
    )
    const started = await startHere({
      dataDirectory,
      port: 0,
      console: false,
      empty: true,
      realTime: false,
      environment: {},
      ...Object.fromEntries(withPaths),
    })
    if (E.isRight(started)) await started.right.stop()
    t.like(started, refusedWith(code))
    t.deepEqual(readdirSync(dataDirectory), ['malformed'])
  })
}

test('service processes get the options of the start, and only the endpoint gets the IAM secrets', (t) => {
  const options: Partial<ProcessesOptions> = { nats: { servers: ['a', 'b'] }, strict: true, hsmQuota: 0 }
  const iam = { name: 'iam', text: 'secret', ownKey: { accessKeyId: 'id', secretAccessKey: 'secret' } }
  for (const service of servicesIn(homeZonesOf('us-east-1'))) {
    const { nats, variables } = commonSettings(
      options as ProcessesOptions,
      { region: 'us-east-1', zones: homeZonesOf('us-east-1') as Instance['zones'] } as Instance,
      iam,
      service,
    )
    t.like(variables, { HSMLAB_STRICT: 'true', HSMLAB_HSM_QUOTA: '0', HSMLAB_ALLOW_HSM1: 'false' })
    t.is(JSON.stringify(variables).includes('secret'), service.name === 'region')
    t.deepEqual(nats.servers, service.zone === 'us-east-1b' ? ['b', 'a'] : ['a', 'b'])
    t.deepEqual(
      [undefined, 'shared'].map(
        (sharedFolder) => hostVariables({ port: 0, sharedFolder }, '', String, service)['HSMLAB_PKCS11_USERS'],
      ),
      ['owner', 'everybody'],
    )
  }
})

test("each volume gets its own credentials, which are not replaced after the operator's volume was lost", async (t) => {
  const volumes = { root: folderWith(t), others: folderWith(t), isOneFolder: false, empty: true }
  right(await prepareVolumes(volumes))
  t.regex(filesIn(volumes.root)['keys/elsewhere'] ?? '', /^region$/m)
  for (const service of servicesIn(homeZonesOf('us-east-1'))) {
    const volume = join(volumes.others, 'services', titleOf(service))
    const { keys, hardware } = right(await readCredentials(volume, service))
    t.deepEqual(['rootKey' in keys, hardware !== undefined], [service.name === 'region', service.name === 'hsm-node'])
    t.deepEqual(await readLogsToMake(volume, service), service.zone === undefined ? service.logFolders : [])
  }
  const before = filesIn(volumes.others)
  rmSync(join(volumes.root, 'keys'), { recursive: true })
  t.like(await prepareVolumes(volumes), { left: { _tag: 'ServiceFailed' } })
  t.deepEqual(filesIn(volumes.others), before)
  t.like(await openOperatorVolume(join(volumes.others, 'services/region')), { left: { _tag: 'FolderOfService' } })
})
