import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import { openOperatorVolume, prepareVolumes } from '../src/compose/prepare-volumes.ts'
import { chooseZones, type RegionRequest } from '../src/data-folder/choose-zones.ts'
import { keepInstance } from '../src/data-folder/instance-folder.ts'
import { readCredentials } from '../src/link/credentials.ts'
import { hsmNode } from '../src/services/hsm-node.ts'
import { folderWith } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const [US, EU] = ['us-east-1', 'eu-west-1']

const choose = (folder: string, request: RegionRequest) => chooseZones(folder, request, { name: '', fix: '' })

const folderIn = async (t: ExecutionContext, ...regions: ReadonlyArray<string>): Promise<string> => {
  const folder = folderWith(t)
  await keepInstance(right(await openOperatorVolume(folder, regions.flatMap(homeZonesOf))))
  return folder
}

test('the home Region of a new folder comes from --region, HSMLAB_REGION or the default, in that order', async (t) => {
  const zones = async (request: RegionRequest) => right(await choose(folderWith(t), request)).join(' ')
  t.is(await zones({ regions: ['ca-central-1'], variable: EU }), 'ca-central-1a ca-central-1b ca-central-1d')
  t.is(await zones({ variable: EU }), 'eu-west-1a eu-west-1b eu-west-1c')
  t.is(await zones({}), 'us-east-1a us-east-1b us-east-1c')
})

test('a folder keeps its home Region, and refuses another one', async (t) => {
  const folder = await folderIn(t, EU, US)
  t.deepEqual(right(await choose(folder, {})), homeZonesOf(EU))
  for (const request of [{ regions: [US] }, { regions: [US], isOverNats: true }, { variable: US }])
    t.like(await choose(folder, request), refusedWith('OtherRegion'))
  t.like(await choose(await folderIn(t, US), { regions: [EU] }), refusedWith('OtherRegion'))
})

test('a command that names only a further Region gets the nodes of both Regions', async (t) => {
  const [both, overNats] = [[US, EU].flatMap(homeZonesOf), { regions: [EU], isOverNats: true }]
  t.deepEqual(right(await choose(await folderIn(t, US, EU), { regions: [EU] })), both)
  t.deepEqual(right(await choose(await folderIn(t, US), overNats)), both)
  t.deepEqual(right(await choose(folderWith(t), overNats)), [EU, US].flatMap(homeZonesOf))
})

test('a composition in another Region uses the volumes and host names of docker-compose.yml', async (t) => {
  const volumes = { root: folderWith(t), others: folderWith(t), isOneFolder: false, empty: true }
  right(await prepareVolumes({ ...volumes, region: 'ap-northeast-1' }))
  right(await prepareVolumes(volumes))
  const volume = join(volumes.others, 'services/hsm-node-us-east-1b')
  t.like(right(await readCredentials(volume, hsmNode(homeZonesOf('ap-northeast-1')[1]))), {
    nats: { servers: ['tls://nats.us-east-1b:4222'] },
    variables: { HSMLAB_COMPOSE_ZONE: 'us-east-1b', HSMLAB_ZONES: 'ap-northeast-1c,ap-northeast-1d,ap-northeast-1a' },
  })
  t.like(await prepareVolumes({ ...volumes, region: US }), { left: { _tag: 'ServiceFailed' } })
})
