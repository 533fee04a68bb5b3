import { cp, rm, writeFile } from 'node:fs/promises'
import { copyFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '../support/ci/machine.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, makeNodeImage, NODE_IMAGE } from '../support/compose/images.ts'
import { openTerminal } from '../support/compose/terminal.ts'
import { startInstance } from '../support/instance.ts'
import { firstMissing, readSteps, sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { toolOf } from '../support/tools.ts'
import { followGuide, GUIDE, hasValidToken } from './guide-setup.ts'

const SECTION = sectionOf(read(GUIDE), 'Run under Compose')
const [, COMPOSE_FILE = ''] = /^```yaml\n(.*?)^```/ms.exec(SECTION) ?? []

test("the guide's program signs in Node's image under Compose, also while a zone is down", async (t) => {
  const terminal = await openTerminal(t, { NODE_IMAGE, COMPOSE_PROJECT_NAME: 'guide' })
  if (terminal === undefined) return
  const project = await followGuide(t, await startInstance(t))
  if (project === undefined) return
  const { folder } = project
  // A container cannot follow the link to the test tools.
  await rm(join(folder, 'node_modules/jose'))
  await cp(toolOf(t, 'jose'), join(folder, 'node_modules/jose'), { recursive: true })

  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  // Like the official image, the stand-in has Debian's libssl beside the OpenSSL that is built into Node.
  const overlay = await temporaryFolder(t)
  mkdirSync(join(overlay, 'usr/local/bin'), { recursive: true })
  copyFileSync(process.execPath, join(overlay, 'usr/local/bin/node'))
  await makeDebianImage(t, terminal.dockerd, { image: 'node:26', packages: ['libssl3', 'libatomic1'], overlay })
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  await writeFile(join(folder, 'compose.yaml'), COMPOSE_FILE.replaceAll('../hsmlab', clone))

  const steps = readSteps(SECTION)
  for (const { command, documented } of steps) {
    const output = await terminal.type(folder, command)
    t.is(firstMissing(documented, output), undefined, output)
  }
  await terminal.type(folder, 'docker compose kill hsm-node-us-east-1a nats-us-east-1a')
  const output = await terminal.type(folder, steps.at(-1)?.command.replace('--rm', '--rm --no-deps') ?? '')
  t.true(await hasValidToken(folder, output), output)
})
