import { readFileSync } from 'node:fs'
import test from 'ava'
import { partsIn } from '../src/parts/index.ts'
import { DEFAULT_ZONES } from '../src/zones.ts'

const composition = readFileSync(new URL('../../../../docker-compose.yml', import.meta.url), 'utf8')

test('docker-compose.yml mounts the folder of every log, because containers can write nowhere else', (t) => {
  const folders = partsIn(DEFAULT_ZONES).flatMap(({ logFolders = [] }) => logFolders)
  const unmounted = folders.filter((folder) => !composition.includes(`}/${folder}:/data/${folder}\n`))
  t.deepEqual(unmounted, [])
})
