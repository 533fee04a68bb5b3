import { chmod, rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { copyService, linkDependencies, SERVICE } from '../node/service-setup.ts'
import { makeBuildImage } from '../support/compose/build-image.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, NODE_IMAGE } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { hasTools } from '../support/tools.ts'

test("the Node service's image for AWS survives random faults on each route", async (t) => {
  if (!hasTools(t, 'npm', 'pkcs11js', 'jose')) return
  const terminal = await openTerminal(t, { NODE_IMAGE, BASE_IMAGE: DEBIAN_IMAGE })
  if (terminal === undefined) return
  const scratch = await copyService(t)
  await rm(join(scratch.folder, 'node_modules'), { recursive: true })
  await makeBuildImage(t, terminal.dockerd, scratch.folder, ['g++', 'make', 'python3', 'libatomic1'])
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['libssl3'] })
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const folder = join(clone, SERVICE)
  await linkDependencies(t, folder)
  await chmod(join(folder, 'test/fixtures.yaml'), 0o644)

  // The linked dependencies stand in for the first command, `npm ci`.
  const [, ...commands] = commandsUnder(`${SERVICE}/README.md`, 'Test the image').split('\n')
  const output = await terminal.type(folder, commands.join('\n').replace(/^hsmlab .*/m, '$& || echo "exit $?"'))
  const verdicts = output.slice(output.indexOf('random-')).replaceAll(/^ +\|.*\n/gm, '')
  t.log(verdicts.match(/^random-.*|The faults hit.*|made \d+ calls.*/gm)?.join('\n'))
  t.regex(verdicts, /4 scenarios: 4 passed/)
  t.notRegex(verdicts, /^exit \d/m)
})
