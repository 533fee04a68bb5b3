import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { KeyHistory } from '@hsmlab/audit'
import { NODE } from '@hsmlab/ports/programs'
import { auditCounts, GUIDE, signsThrough, totalIn } from '../client/guide-setup.ts'
import { installInProject, pack } from '../install/installed.ts'
import { builtContext, makeNodeImage, NODE_IMAGE } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { read, root } from '../support/repository.ts'
import { launch } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'

const [, OVERRIDE = ''] = /^```yaml\n(.*?)^```/ms.exec(read('docs/chaos/containers.md')) ?? []
const KILL_ZONE = 'docker compose kill hsm-node-us-east-1a nats-us-east-1a'

test('the example of hsmlab/client signs from the host while Docker kills a zone, and from a container', async (t) => {
  const terminal = await openTerminal(t, { NODE_IMAGE, COMPOSE_PROJECT_NAME: 'client' })
  if (terminal === undefined) return
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  const { folder } = await installInProject(t, '--ignore-scripts', (await pack(t)).path)
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const type = (lines: string): Promise<string> => terminal.type(folder, lines)
  const app = { image: NODE_IMAGE, volumes: ['.:/app:ro'] }
  await writeFile(join(folder, 'compose.yaml'), JSON.stringify({ services: { app } }))
  await writeFile(join(folder, 'compose.override.yaml'), OVERRIDE.replaceAll('../hsmlab', clone))
  await writeFile(join(folder, 'start.sh'), 'node /app/sign.mjs --seconds 1')
  await type(`"${root}/node_modules/.bin/esbuild" node_modules/hsmlab/examples/client/sign.mts --outfile=sign.mjs`)
  await type('docker compose up --build --wait operator')
  const history = async (): Promise<KeyHistory> =>
    JSON.parse(await type('docker compose exec -T operator hsmlab audit key example --json')) as KeyHistory

  const printed = await type(commandsUnder(GUIDE, 'Under Compose').replace('npm run example --', 'echo'))
  const args = ['sign.mjs', '--seconds', '600', ...printed.trim().split(' ')]
  const example = launch(...terminal.dockerd.enter(NODE, args), { cwd: folder })
  const fromHost = await signsThrough(t, example, () => type(KILL_ZONE))
  await type(KILL_ZONE.replace('kill', 'up --wait --no-deps'))
  auditCounts(t, await history(), fromHost)

  const fromContainer = totalIn(t, await type('docker compose run --rm -T --no-deps app'))
  auditCounts(t, await history(), fromHost + fromContainer)
})
