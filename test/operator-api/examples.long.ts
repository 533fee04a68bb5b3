import { cp, mkdir, symlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { startDockerd } from '../support/compose/dockerd.ts'
import { HSMLAB_IMAGE, makeHsmlabImage } from '../support/compose/images.ts'
import { makeHome } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { example, NODE_TEST } from './examples-setup.ts'

test.serial('the example for Testcontainers passes', async (t) => {
  if (!hasTools(t, 'testcontainers')) return
  const docker = await startDockerd(t)
  if (docker === undefined) return
  await makeHsmlabImage(docker, toolOf(t, 'busybox'))
  const { folder, file } = await makeHome(t)
  await cp(example('testcontainers'), folder, { recursive: true })
  for (const [name, installed] of [
    ['testcontainers', toolOf(t, 'testcontainers')],
    ['@aws-sdk/client-kms', join(root, 'node_modules/@aws-sdk/client-kms')],
  ] as const) {
    await mkdir(dirname(file(`node_modules/${name}`)), { recursive: true })
    await symlink(installed, file(`node_modules/${name}`))
  }
  // Ryuk, which removes containers after a crash, would be pulled from a registry.
  const env = { ...docker.env, HSMLAB_IMAGE, TESTCONTAINERS_RYUK_DISABLED: 'true' }
  const { status, text } = await run(...docker.enter(NODE, [...NODE_TEST, 'container.test.js']), { cwd: folder, env })
  t.is(status, 0, text)
  t.regex(text, /^# pass 2$/m)
})
